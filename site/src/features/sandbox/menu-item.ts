// What the menus of the sandbox and of a live cluster have in common.

import { html, type TemplateResult } from 'lit-html';
import { tDynamic } from '../../lib/i18n.ts';
import { closePopover } from '../../ui/popover.ts';

export function menuItem(name: string, run: () => void, topic = ''): TemplateResult {
  const choose = (): void => {
    closePopover();
    run();
  };
  return html`<button class="menu-item" data-item=${name} @click=${choose}>
    <b>${tDynamic(`sandbox.menu.${name}`, { topic })}</b>
    <span>${tDynamic(`sandbox.menu.${name}.about`)}</span>
  </button>`;
}

/** Returns the broker that a node, a replica, a field or a cached value belongs to, if any. */
export function brokerOf(id: string): string | undefined {
  return /^(?:broker|replica|field|cache)(?::broker)?:(\d+)(?::|$)/.exec(id)?.[1];
}
