// Small controls that several views and features share.

import type { Signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import { type MessageKey, t } from '../lib/i18n.ts';

/** Renders the buttons of a segmented control that is bound to a signal. */
export function segments<T>(
  selected: Signal<T>,
  values: readonly T[],
  label: (value: T) => string,
): TemplateResult[] {
  return values.map((value) => {
    const select = (): void => {
      selected.value = value;
    };
    return html`<button aria-pressed=${selected.value === value} @click=${select}>
      ${label(value)}
    </button>`;
  });
}

/** Renders ARIA tabs with arrow-key navigation. Each tab's element ID is "ID_PREFIX-VALUE". */
export function tabButtons<T extends string>(
  selected: Signal<T>,
  tabs: [T, MessageKey][],
  idPrefix: string,
  panelID: string,
): TemplateResult[] {
  const onKeyDown = (e: KeyboardEvent): void => {
    if (e.key !== 'ArrowRight' && e.key !== 'ArrowLeft') return;
    e.stopPropagation();
    const index = tabs.findIndex(([value]) => value === selected.value);
    const offset = e.key === 'ArrowRight' ? 1 : tabs.length - 1;
    selected.value = tabs[(index + offset) % tabs.length]![0];
    requestAnimationFrame(() => document.getElementById(`${idPrefix}-${selected.value}`)?.focus());
  };
  return tabs.map(
    ([value, label]) =>
      html`<button
        role="tab"
        id="${idPrefix}-${value}"
        aria-selected=${selected.value === value}
        aria-controls=${panelID}
        tabindex=${selected.value === value ? 0 : -1}
        @click=${() => {
          selected.value = value;
        }}
        @keydown=${onKeyDown}
      >
        ${t(label)}
      </button>`,
  );
}

export function closeButton(onClick: () => void): TemplateResult {
  return html`<button class="plain" aria-label=${t('shell.close')} @click=${onClick}>✕</button>`;
}

export function hint(text: string): TemplateResult {
  return html`<p class="hint">${text}</p>`;
}

export function screenReaderText(text: string): TemplateResult {
  return html`<span class="sr-only">${text}</span>`;
}
