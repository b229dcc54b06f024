// A script prompt with completion and recall. The simulator or a live cluster runs its commands.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { t } from '../../lib/i18n.ts';
import { isComposing } from '../../lib/input-method.ts';
import { type Content, inputValue } from '../../ui/template.ts';

const maxCompletions = 8;
const maxRows = 6;

interface Interpreter {
  /** Resolves to the part of the text that has not run, which goes back in the field for correcting. */
  run(script: string): Promise<string>;
  /** Returns the candidates for the last word of a line. */
  complete(prefix: string): Promise<string[]>;
}

export function focusCommandLine(): void {
  document.querySelector<HTMLElement>('.command-line textarea')?.focus();
}

export function promptOutput(output: string): Content {
  if (output === '') return nothing;
  return html`<pre class="command-output" role="log" tabindex="0" aria-label=${t('sandbox.output')}>
${alignCarets(output)}</pre>`;
}

const underlinedLine = /^(.*)(?=\n +\^+$)/m;
const wideText = /([\p{Script=Han}\u3000-\u30ff\uac00-\ud7a3\uff01-\uff60]+)/u;

/** A syntax error counts a Chinese character as two columns, as a terminal does, but a font draws it narrower. */
function alignCarets(output: string): (Content | string)[] {
  const widen = (text: string, i: number): Content | string =>
    i % 2 === 0 ? text : html`<span class="two-columns">${text}</span>`;
  return output
    .split(underlinedLine)
    .flatMap((text, i) => (i % 2 === 0 ? [text] : text.split(wideText).map(widen)));
}

export class Prompt {
  private readonly interpreter: Interpreter;
  private readonly text = signal('');
  private readonly completions = signal<string[]>([]);
  private entered: string[] = [];
  private recallOffset = 0;

  constructor(interpreter: Interpreter) {
    this.interpreter = interpreter;
  }

  render(): TemplateResult {
    const completion = (word: string): TemplateResult =>
      html`<button type="button" class="box" @click=${() => this.complete(word)}>${word}</button>`;
    return html`<form class="command-line" @submit=${(e: Event) => this.submit(e)}>
      <div class="completions">${this.completions.value.map(completion)}</div>
      <textarea
        rows=${Math.min(maxRows, this.text.value.split('\n').length)}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        aria-label=${t('sandbox.menu.commandLine')}
        placeholder=${t('sandbox.commandHint')}
        .value=${live(this.text.value)}
        @input=${(e: Event) => this.setText(inputValue(e))}
        @keydown=${(e: KeyboardEvent) => this.handleKey(e)}
      ></textarea>
      <button class="box">${t('sandbox.run')}</button>
    </form>`;
  }

  /** Forgets all that was typed, including whatever a running script would put back. */
  clear(): void {
    this.entered = [];
    this.recallOffset = 0;
    void this.setText('');
  }

  private async setText(prefix: string): Promise<void> {
    this.text.value = prefix;
    this.completions.value = [];
    if (prefix === '' || prefix.includes('\n')) return;
    const words = await this.interpreter.complete(prefix).catch(() => []);
    if (this.text.value === prefix) this.completions.value = words.slice(0, maxCompletions);
  }

  private complete(word: string): void {
    const text = this.text.value;
    void this.setText(`${text.slice(0, text.lastIndexOf(' ') + 1)}${word} `);
    focusCommandLine();
  }

  private async submit(e: Event): Promise<void> {
    e.preventDefault();
    const script = this.text.value;
    if (script.trim() === '') return;
    const { entered } = this;
    entered.push(script);
    this.recallOffset = 0;
    void this.setText('');
    const rest = await this.interpreter.run(script);
    if (!rest || entered !== this.entered) return;
    // The reader may have begun to type the next command.
    this.text.value = [rest, this.text.value].filter(Boolean).join('\n');
  }

  private recall(offset: number): void {
    if (offset < 0 || offset > this.entered.length) return;
    this.recallOffset = offset;
    void this.setText(this.entered[this.entered.length - offset] ?? '');
  }

  private handleKey(e: KeyboardEvent): void {
    if (isComposing(e) || e.shiftKey) return;
    const oneLine = !this.text.value.includes('\n');
    const [firstCompletion] = this.completions.value;
    if (e.key === 'Enter') void this.submit(e);
    else if (e.key === 'Tab' && firstCompletion) this.complete(firstCompletion);
    else if (e.key === 'ArrowUp' && oneLine) this.recall(this.recallOffset + 1);
    else if (e.key === 'ArrowDown' && oneLine) this.recall(this.recallOffset - 1);
    else if (e.key === 'Escape') document.getElementById('headline')?.focus();
    else return;
    e.preventDefault();
  }
}
