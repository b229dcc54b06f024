// The command bar: a script prompt with completion and history.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { screenReaderText } from '../../ui/controls.ts';
import { inputValue } from '../../ui/template.ts';
import { commandLog, commandRunning, completeCommand, runCommand, runScript } from './history.ts';

const maxCompletions = 8;

const text = signal('');
const completions = signal<string[]>([]);
let historyOffset = 0;

function setText(line: string): void {
  text.value = line;
  if (line === '') {
    completions.value = [];
    return;
  }
  void completeCommand(line).then((words) => {
    if (text.value === line) completions.value = words.slice(0, maxCompletions);
  });
}

function withCompletion(word: string): string {
  return `${text.value.slice(0, text.value.lastIndexOf(' ') + 1) + word} `;
}

function submit(e: Event): void {
  e.preventDefault();
  const line = text.value;
  historyOffset = 0;
  void runCommand(line).then((ok) => {
    if (ok) setText('');
  });
}

function onKeyDown(e: KeyboardEvent): void {
  const input = e.target as HTMLInputElement;
  if (e.key === 'Tab' && !e.shiftKey && completions.value.length > 0) {
    setText(withCompletion(completions.value[0]!));
  } else if (e.key === 'ArrowUp' && historyOffset < commandLog.length) {
    setText(commandLog[commandLog.length - ++historyOffset]!);
  } else if (e.key === 'ArrowDown' && historyOffset > 0) {
    setText(--historyOffset === 0 ? '' : commandLog[commandLog.length - historyOffset]!);
  } else if (e.key === 'Escape') {
    completions.value = [];
    input.blur();
    return;
  } else {
    return;
  }
  e.preventDefault();
}

/** Runs a pasted multi-line script line by line. */
function onPaste(e: ClipboardEvent): void {
  const pasted = e.clipboardData?.getData('text') ?? '';
  if (!pasted.trim().includes('\n')) return;
  e.preventDefault();
  void runScript(pasted);
}

export function focusCommandBar(): void {
  document.querySelector<HTMLInputElement>('.command input')?.focus();
}

export function commandBar(): TemplateResult {
  return html`<form class="command" aria-label=${t('sandbox.command')} @submit=${submit}>
    <label
      ><span aria-hidden="true">›</span>${screenReaderText(t('sandbox.command'))}
      <input
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        placeholder=${t('sandbox.commandHint')}
        aria-describedby="offers"
        .value=${text.value}
        ?readonly=${commandRunning.value}
        @input=${(e: Event) => setText(inputValue(e))}
        @keydown=${onKeyDown}
        @paste=${onPaste}
    /></label>
    <div id="offers" aria-live="off">
      ${completions.value.map((word) =>
        completionButton(word),
      )}${completions.value.length ? html`<kbd>Tab</kbd>` : nothing}
    </div>
  </form>`;
}

function completionButton(word: string): TemplateResult {
  return html`<button
    type="button"
    class="box"
    @click=${() => {
      setText(withCompletion(word));
      focusCommandBar();
    }}
  >
    ${word}
  </button>`;
}
