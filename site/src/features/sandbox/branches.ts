// The dialog that lists every command that the reader has run, including undone ones, by branch.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { commandEntry, type HistoryEntry, isClockEntry, lastEvent } from '../../session/history.ts';
import { currentEntry, historyEntries, session, showEntry } from '../../session/session.ts';
import { topicOf } from '../../session/steps.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { inputValue } from '../../ui/template.ts';

function label(entry: HistoryEntry): string {
  const command =
    topicOf(entry, session.value?.opening)?.label ?? entry.script.replaceAll('\n', '; ');
  return entry.name || command || t('sandbox.start');
}

function selected(): HistoryEntry | undefined {
  return currentEntry.value && commandEntry(currentEntry.value);
}

function item(entry: HistoryEntry, i: number, entries: HistoryEntry[]): TemplateResult {
  const parent = entry.parent && commandEntry(entry.parent);
  const startsBranch =
    i > 1 && parent && (parent !== entries[i - 1] || entry.base < lastEvent(parent));
  const choose = (): void => {
    closeDialog();
    showEntry(entry);
  };
  return html`<li>
    ${startsBranch ? html`<h3>${t('sandbox.branchFrom', { name: label(parent) })}</h3>` : nothing}
    <button class="menu-item" aria-current=${entry === selected()} @click=${choose}>
      ${label(entry)}
    </button>
  </li>`;
}

function rename(e: Event): void {
  const entry = selected();
  if (entry) entry.name = inputValue(e).trim();
  historyEntries.value = [...historyEntries.value];
}

function branchList(): TemplateResult {
  return html`<ol class="branch-list">
      ${historyEntries.value.filter((entry) => !isClockEntry(entry)).map(item)}
    </ol>
    <label class="form-field">
      ${t('sandbox.name')}
      <input maxlength="40" autocomplete="off" .value=${selected()?.name ?? ''} @change=${rename} />
    </label>`;
}

export function showBranches(): void {
  openDialog(t('sandbox.menu.branches'), branchList);
}
