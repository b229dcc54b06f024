// The command line of an exercise, and the folded list of the student's commands.

import { computed } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { untilIdle } from '../../session/script.ts';
import { currentEntry, runOperation } from '../../session/session.ts';
import type { Content } from '../../ui/template.ts';
import { addShortcuts } from '../keyboard/shortcuts.ts';
import { commandLine, printedLines, reply } from '../sandbox/command-line.ts';
import { showOperationForm } from '../sandbox/operation-form.ts';
import { focusCommandLine, promptOutput } from '../sandbox/prompt.ts';
import { scheduler } from '../sandbox/scheduler.ts';
import {
  discardUnrestored,
  openLocation,
  redo,
  truncateCommands,
  undone,
  type View,
  view,
} from './state.ts';

const undo = (): void => truncateCommands(-1);

const lastOutput = computed(() => {
  const recording = currentEntry.value?.recording.value;
  const [from = 0, to] = view.value?.screen.ends.slice(-2) ?? [];
  if (!recording || to === undefined) return '';
  const command = view.value!.work.commands.at(-1)!;
  const events = recording.trace.events.slice(from + 1, to + 1);
  return events.flatMap((event) => printedLines(event, command)).join('\n');
});

function historyButton(name: 'undo' | 'redo' | 'reset', run: () => void, count: number): Content {
  return html`<button class="box" data-action=${name} aria-disabled=${count === 0} @click=${run}>
    ${t(name === 'undo' ? 'sandbox.undo' : `exercise.${name}`)}
  </button>`;
}

export function resetButton({ work }: View): Content {
  return historyButton('reset', () => truncateCommands(0), work.commands.length);
}

export function undoButton({ work: { commands } }: View): Content {
  const hasHistory = commands.length + undone.value.length > 0;
  return hasHistory ? historyButton('undo', undo, commands.length) : nothing;
}

export function terminal(): TemplateResult {
  return html`${promptOutput(reply.value || lastOutput.value)}
    <div class="exercise-terminal" data-keeps-scroll>${commandLine.render()}</div>`;
}

function restoreWarning(problem: string): TemplateResult {
  return html`<div class="result mistake restore-error" role="alert">
    <p>${t('exercise.restoreFailed')}</p>
    <p>${problem}</p>
    <button class="box" @click=${openLocation}>${t('exercise.retryRestore')}</button>
    <button class="box" @click=${discardUnrestored}>${t('exercise.discardUnrestored')}</button>
  </div>`;
}

function manualControls(): TemplateResult {
  return html`<button class="suggestion" @click=${() => runOperation(untilIdle)}>
      ${t('sandbox.continue')}
    </button>
    <details>
      <summary>${t('sandbox.menu.scheduler')}</summary>
      ${scheduler()}
    </details>`;
}

function allowedCommands(commands: string[]): TemplateResult {
  const address = html`<p class="hint">
    ${t('exercise.toolAddress')} <code>--bootstrap-server localhost:9092</code>
  </p>`;
  return html`<div class="allowed-commands">
    <p class="exercise-label">${t('exercise.allowed')}</p>
    <ul class="exercise-options">
      ${commands.map((command) => html`<li><code>${command}</code></li>`)}
    </ul>
    <p class="hint">${t('exercise.allowedFree')}</p>
    ${commands.some((command) => command.startsWith('kafka-')) ? address : nothing}
  </div>`;
}

export function commandHistory(current: View): Content {
  const { screen, work } = current;
  if (!screen.commands) return nothing;
  return html`${screen.problem ? restoreWarning(screen.problem) : nothing}
    ${screen.manual ? html`<div>${manualControls()}</div>` : nothing}
    <details class="exercise-commands" ?open=${!!screen.problem}>
      <summary class="command-budget">
        ${t('exercise.used', { n: screen.used, par: screen.par })}
      </summary>
      <ol aria-label=${t('exercise.commands')}>
        ${work.commands.map((command) => html`<li>${command}</li>`)}
      </ol>
      <div class="exercise-options">
        <button class="box" data-action="operations" @click=${() => showOperationForm()}>
          ${t('exercise.actions')}
        </button>
        ${historyButton('redo', redo, undone.value.length)} ${resetButton(current)}
      </div>
      ${allowedCommands(screen.commands)}
    </details>`;
}

export function addCommandShortcuts(): void {
  const when = (): boolean => view.value?.screen.commands !== undefined;
  addShortcuts(
    { keys: ['u'], description: 'sandbox.undo', run: undo, when },
    { keys: ['y'], description: 'exercise.redo', run: redo, when },
    { keys: ['o'], description: 'sandbox.menu.operations', run: () => showOperationForm(), when },
    { keys: ['/'], description: 'sandbox.menu.commandLine', run: focusCommandLine, when },
  );
}
