// The search dialog: a combobox whose results are links. The focus stays in the text field.

import { batch, computed, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Document } from '../../gen/search.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { t } from '../../lib/i18n.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { inputValue } from '../../ui/template.ts';
import { excerpt, SearchIndex } from './search-index.ts';

const maxShown = 30;

const index = signal<SearchIndex | 'loading' | 'failed' | undefined>(undefined);
const query = signal('');
const selected = signal(0);

const results = computed(() =>
  index.value instanceof SearchIndex && query.value.trim()
    ? index.value.search(query.value)
    : undefined,
);

async function loadIndex(home: string): Promise<void> {
  if (index.value && index.value !== 'failed') return;
  index.value = 'loading';
  try {
    index.value = new SearchIndex(await fetchJSON<Document[]>(`${home}search.json`));
  } catch {
    index.value = 'failed';
  }
}

function onInput(e: Event): void {
  batch(() => {
    query.value = inputValue(e);
    selected.value = 0;
  });
  document.getElementById('search-results')!.scrollTop = 0;
}

function onKeyDown(e: KeyboardEvent): void {
  if (e.isComposing) return; // An input method uses these keys to choose characters.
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

function highlighted(text: string, pattern: RegExp): (string | TemplateResult)[] {
  return text.split(pattern).map((part, i) => (i % 2 === 1 ? html`<mark>${part}</mark>` : part));
}

function resultLink(home: string, found: Document, position: number): TemplateResult {
  const { pattern } = results.value!;
  const text = found.kind === 'term' ? found.text : excerpt(found.text, pattern);
  return html`<a
    id="search-result-${position}"
    role="option"
    tabindex="-1"
    aria-selected=${position === selected.value}
    href=${home + found.href}
    @click=${closeUnlessNewTab}
  >
    <b>${highlighted(found.title, pattern)}</b>
    <span class="meta">${found.context ?? t(`search.kind.${found.kind}`)}</span>
    <p>${highlighted(text, pattern)}</p>
  </a>`;
}

function status(): string {
  if (index.value === 'failed') return t('search.failed');
  if (!query.value.trim()) return t('search.hint');
  const count = results.value?.documents.length;
  if (count === undefined) return t('shell.loading');
  if (count === 0) return t('search.none');
  return count > maxShown ? t('search.best', { n: maxShown, count }) : t('search.found', { count });
}

function content(home: string): TemplateResult {
  const shown = results.value?.documents.slice(0, maxShown) ?? [];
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
      placeholder=${t('search.placeholder')}
      .value=${query.value}
      @input=${onInput}
      @keydown=${onKeyDown}
    />
    <p class="meta" role="status">${status()}</p>
    <div
      id="search-results"
      role="listbox"
      aria-label=${t('search.results')}
      ?hidden=${shown.length === 0}
    >
      ${shown.map((found, i) => resultLink(home, found, i))}
    </div>
  </div>`;
}

/** Opens the dialog with the previous query selected, so that typing replaces it. */
export function showSearch(home: string): void {
  selected.value = 0;
  openDialog(t('search.title'), () => content(home));
  document.querySelector<HTMLInputElement>('.modal[open] input')!.select();
  void loadIndex(home);
}
