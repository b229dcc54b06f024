// Draws the sandbox's command history as a tree with one row per branch, with controls to name an
// entry and to compare two branches.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { isPhone } from '../../state/viewport.ts';
import { type Content, classNames, cssVars, inputValue } from '../../ui/template.ts';
import {
  compareWith,
  currentAncestry,
  currentEntry,
  type HistoryEntry,
  historyEntries,
  renameEntry,
  showEntry,
} from './history.ts';

function entryLabel(entry: HistoryEntry): string {
  return entry.name || entry.line || t('sandbox.setup');
}

interface TreeNode {
  entry: HistoryEntry;
  depth: number;
  row: number;
  rowsBelowParent: number;
}

/** Places an entry's first child on the same row and each other child on a new row. */
function layOutTree(): TreeNode[] {
  const children = new Map<HistoryEntry | undefined, HistoryEntry[]>();
  for (const entry of historyEntries.value) {
    children.set(entry.parent, [...(children.get(entry.parent) ?? []), entry]);
  }
  const result: TreeNode[] = [];
  let rows = 0;
  const place = (entry: HistoryEntry, depth: number, row: number, parentRow: number): void => {
    result.push({ entry, depth, row, rowsBelowParent: row - parentRow });
    for (const [i, child] of (children.get(entry) ?? []).entries()) {
      place(child, depth + 1, i === 0 ? row : ++rows, row);
    }
  };
  for (const root of children.get(undefined) ?? []) place(root, 0, 0, 0);
  return result;
}

export function historyTree(onNavigate = (): void => undefined): TemplateResult {
  const nodes = layOutTree();
  const ancestors = currentAncestry.value;
  const leaves = historyEntries.value.filter(
    (entry) =>
      entry !== currentEntry.value && !historyEntries.value.some((other) => other.parent === entry),
  );
  return html`<section class="history" aria-label=${t('sandbox.history')}>
    <h2>${t('sandbox.history')}<small>${t('sandbox.historyHint')}</small></h2>
    <ol>
      ${nodes.map((node) => treeNode(onNavigate, ancestors, node))}
    </ol>
    ${nameField()} ${comparePicker(onNavigate, leaves)}
  </section>`;
}

function branchNote(node: TreeNode): Content {
  if (node.rowsBelowParent <= 0) return nothing;
  return html` <small class=${isPhone() ? '' : 'sr-only'}
    >${t('sandbox.branchesOff', { of: entryLabel(node.entry.parent!) })}</small
  >`;
}

function treeNode(
  onNavigate: () => void,
  ancestors: HistoryEntry[],
  node: TreeNode,
): TemplateResult {
  return html`<li
    ${cssVars({ '--depth': node.depth, '--row': node.row, '--up': node.rowsBelowParent })}
    class="${classNames({
      'branch-start': node.rowsBelowParent > 0,
      ancestor: ancestors.includes(node.entry),
      current: node.entry === currentEntry.value,
    })}"
  >
    <button
      aria-current=${node.entry === currentEntry.value ? 'step' : nothing}
      title=${node.entry.line || node.entry.inputs.setup}
      @click=${() => {
        showEntry(node.entry);
        onNavigate();
      }}
    >
      ${entryLabel(node.entry)}${node.entry.failure ? ' ✕' : ''}</button
    >${branchNote(node)}
  </li>`;
}

function nameField(): Content {
  if (!currentEntry.value) return nothing;
  return html`<label class="history-field"
    >${t('sandbox.name')}
    <input
      maxlength="40"
      autocomplete="off"
      placeholder=${currentEntry.value.line || t('sandbox.setup')}
      .value=${currentEntry.value.name}
      @change=${(e: Event) => {
        if (currentEntry.value) renameEntry(currentEntry.value, inputValue(e));
      }}
  /></label>`;
}

function comparePicker(onNavigate: () => void, leaves: HistoryEntry[]): Content {
  if (!leaves.length) return nothing;
  return html`<label class="history-field"
    >${t('sandbox.compareWith')}
    <select
      @change=${(e: Event) => {
        const entry = historyEntries.value.find((entry) => String(entry.id) === inputValue(e));
        (e.target as HTMLSelectElement).value = '';
        if (entry) {
          compareWith(entry);
          onNavigate();
        }
      }}
    >
      <option value="">—</option>
      ${leaves.map(
        (entry) => html`<option value=${entry.id}>${entry.id}: ${entryLabel(entry)}</option>`,
      )}
    </select></label
  >`;
}
