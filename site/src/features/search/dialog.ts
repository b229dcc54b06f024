// The search dialog: a combobox whose results are links. The focus stays in the text field.

import { batch, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { isComposing } from '../../lib/input-method.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { recoveryButtons } from '../../ui/load-failure.ts';
import { inputValue } from '../../ui/template.ts';
import { type Answer, answers, loadIndex } from './answer.ts';
import { searchQuery } from './query.ts';
import type { Result } from './result.ts';

const answer = signal<Answer>({ status: '', results: [] });
const selected = signal(0);

function show(next: Answer): void {
  batch(() => {
    answer.value = next;
    selected.value = 0;
  });
  document.getElementById('search-results')?.scrollTo(0, 0);
}

async function search(home: string, text: string): Promise<void> {
  searchQuery.value = text;
  show({ status: t(text.trim() ? 'shell.loading' : 'search.hint'), results: [] });
  try {
    await loadIndex(home);
    if (!text.trim()) return;
    for await (const next of answers(home, text.trim())) {
      if (searchQuery.value !== text) return;
      show(next);
    }
  } catch {
    if (searchQuery.value === text) show({ status: t('search.failed'), results: [] });
  }
}

/** A text field would join the lines, and is slow with megabytes of them. */
function takeLines(home: string, e: Event, inserted?: string | null): void {
  const text = inserted?.trim();
  if (!text?.includes('\n')) return;
  e.preventDefault();
  void search(home, text);
}

function onKeyDown(e: KeyboardEvent): void {
  if (isComposing(e)) return;
  const links = document.querySelectorAll<HTMLElement>('#search-results a');
  if (e.key === 'Enter') {
    links[selected.value]?.click();
  } else if (links.length > 0 && (e.key === 'ArrowDown' || e.key === 'ArrowUp')) {
    const offset = e.key === 'ArrowDown' ? 1 : links.length - 1;
    selected.value = (selected.value + offset) % links.length;
    links[selected.value]!.scrollIntoView({ block: 'nearest' });
  } else {
    return;
  }
  e.preventDefault();
}

/** A result can be on this page, which then is not reloaded. */
function closeUnlessNewTab(e: MouseEvent): void {
  if (!e.ctrlKey && !e.metaKey && !e.shiftKey) closeDialog();
}

function resultLink(result: Result, position: number): TemplateResult {
  const { home, language } = answer.value;
  return html`<a
    id="search-result-${position}"
    role="option"
    tabindex="-1"
    aria-selected=${position === selected.value}
    href=${home + result.href}
    lang=${language ?? nothing}
    @click=${closeUnlessNewTab}
  >
    ${result.content}
  </a>`;
}

function content(home: string): TemplateResult {
  const { status, results: shown } = answer.value;
  const isPasted = searchQuery.value.includes('\n');
  return html`<div class="search">
    <input
      role="combobox"
      autofocus
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      enterkeyhint="go"
      aria-label=${t('search.title')}
      aria-autocomplete="list"
      aria-controls="search-results"
      aria-expanded=${shown.length > 0}
      aria-activedescendant=${shown.length > 0 ? `search-result-${selected.value}` : nothing}
      placeholder=${t(isPasted ? 'search.pasted' : 'search.placeholder')}
      .value=${isPasted ? '' : searchQuery.value}
      @input=${(e: Event) => search(home, inputValue(e))}
      @paste=${(e: ClipboardEvent) => takeLines(home, e, e.clipboardData?.getData('text'))}
      @beforeinput=${(e: InputEvent) => takeLines(home, e, e.data)}
      @keydown=${onKeyDown}
    />
    <p class="meta" role="status">${status}</p>
    ${status === t('search.failed') ? html`<p>${recoveryButtons()}</p>` : nothing}
    <div
      id="search-results"
      role="listbox"
      aria-label=${t('search.results')}
      ?hidden=${shown.length === 0}
    >
      ${shown.map(resultLink)}
    </div>
  </div>`;
}

/** Opens the dialog with the previous query selected, so that typing replaces it. */
export function showSearch(home: string): void {
  openDialog(t('search.title'), () => content(home));
  document.querySelector<HTMLInputElement>('.modal[open] input')!.select();
  void search(home, searchQuery.value);
}
