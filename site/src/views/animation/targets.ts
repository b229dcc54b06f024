// Locates the elements that animations start from and end at.

/** A kind of element followed by its keys, such as ['row', '/controller']. */
export type Target = readonly [kind: string, ...keys: string[]];

export const noTarget: Target = ['nowhere'];

/** A rectangle in viewport coordinates. */
export interface Box {
  x: number;
  y: number;
  w: number;
  h: number;
}

/** Returns the selectors for a target, best match first. */
function selectors([kind, key = '', subkey = '', suffix = '']: Target): string[] {
  const row = `.row[data-path="${CSS.escape(key)}"]`;
  const slot = `.slot[data-b="${CSS.escape(key)}"]`;
  switch (kind) {
    case 'row':
      return [`${row} .zk`, '.znode-table .row.more .zk'];
    case 'value':
      return [`${row} .zk .cell-value`];
    case 'watch':
      return [`${row} .watch-icon`, `${row} .name`, '.znode-table .row.more .zk'];
    case 'cache':
      return [`${row} .cache-cell[data-b="${CSS.escape(subkey)}"]`, `${row} .cache-cell`];
    case 'controller':
      return [
        `.thread-card[data-b="${CSS.escape(key)}"]`,
        `${slot} .card`,
        `.session-ring[data-client="${CSS.escape(key)}"] svg`,
      ];
    case 'queueTail':
      return [`.queue[data-b="${CSS.escape(key)}"] li:last-child`];
    case 'queueHead':
      return [`.queue[data-b="${CSS.escape(key)}"] li`, `.queue[data-b="${CSS.escape(key)}"]`];
    case 'batch':
      return [`${slot} .request-batch`, `${slot} .below .request-badge`, `${slot} .channel-line`];
    case 'inFlight':
      return [`${slot} .request-badge.in-flight`, `${slot} .shield`];
    case 'epochCheck':
      return [`${slot} .shield`];
    case 'card':
      return [`${slot} .card`, `.session-ring[data-client="${CSS.escape(key)}"] svg`];
    case 'replica':
      return [`${slot} [data-tp="${CSS.escape(subkey)}"]`];
    case 'star':
      return [
        `.replica-row[data-tp="${CSS.escape(key)}"] .star`,
        `.replica-badge.is-leader[data-tp="${CSS.escape(key)}"]`,
      ];
    case 'session':
      return [`.session-ring[data-client="${CSS.escape(key)}"] svg`];
    case 'edge':
      return [`.chart.${CSS.escape(key)} path[data-move="${CSS.escape(subkey + suffix)}"]`];
    case 'notice':
      return [`.notification[data-path="${CSS.escape(key)}"]`];
    case 'clock':
      return [`.clock[data-b="${CSS.escape(key)}"] svg`];
    case 'time':
      return ['.timeline .when', '.top .count'];
    default:
      return [];
  }
}

/** Returns the target's element if it is visible. */
export function findTarget(target: Target): Element | undefined {
  const app = document.getElementById('app');
  for (const selector of selectors(target)) {
    const el = app?.querySelector(selector);
    if (el && el.getClientRects().length > 0) return el;
  }
  return undefined;
}

export function boxOf(el: Element | undefined): Box | undefined {
  if (!el) return undefined;
  const rect = el.getBoundingClientRect();
  return { x: rect.x, y: rect.y, w: rect.width, h: rect.height };
}
