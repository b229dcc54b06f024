// The work area of a programming task: the editor, the results of the tests, and the calls in the
// scenario that the diagram plays.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Call, Item, Playback } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { showError } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { authoredText } from '../player/authored.ts';
import { checking } from './assignment.ts';
import { codeField } from './code-field.ts';
import { playScenario, testCode, type View, view } from './state.ts';
import { loadWork, saveCode } from './storage.ts';

const testing = signal(false);

/** The code in the editor. Nothing is saved until the student edits the starter code. */
function currentCode({ variant, part, screen }: View): string {
  return loadWork(variant, part).code || screen.program!.starter;
}

/** Reports whether the results on the screen are those of the code in the editor. */
export function isTested(current: View): boolean {
  return current.tested === currentCode(current);
}

async function runTests(): Promise<void> {
  if (testing.value || !view.value?.screen.program) return;
  testing.value = true;
  await testCode(view.value, currentCode(view.value)).catch(showError);
  testing.value = false;
  requestAnimationFrame(showResults);
}

/** On a phone, the diagram is above the results, and each step that plays would scroll back to it. */
function showResults(): void {
  document.querySelector('.test-results')?.scrollIntoView({ block: 'nearest' });
  if (document.querySelector('.player')!.scrollTop > 0) player.pause();
}

export function runButton(isPrimary: boolean): TemplateResult {
  return html`<button
    class=${isPrimary ? 'primary' : 'box'}
    data-action="test"
    aria-disabled=${testing.value}
    @click=${runTests}
  >
    ${t('exercise.program.run')}
  </button>`;
}

export function testSummary(current: View): string {
  const { items, problem, points, maxPoints } = current.screen;
  if (testing.value) return t('exercise.program.running');
  if (current.tested === undefined) return '';
  if (!isTested(current)) return t('exercise.program.edited');
  if (problem) return t('exercise.program.notTested');
  if (!checking) return t('exercise.checkingOff');
  const n = items.filter(({ met }) => met).length;
  if (n < items.length) return t('exercise.program.passing', { n, m: items.length });
  return t('exercise.points', { n: points, m: maxPoints });
}

function editor(current: View): TemplateResult {
  const { variant, part, screen } = current;
  const { starter, errorLine } = screen.program!;
  const change = (code: string): void => {
    player.pause(); // On a phone, each new step scrolls to the diagram.
    saveCode(variant, part, code || '\n'); // An empty string would bring the starter code back.
  };
  const code = currentCode(current);
  const field = codeField({
    code,
    label: t('exercise.program.editor'),
    actions: { change, run: () => void runTests() },
    errorLine: isTested(current) ? errorLine : undefined,
  });
  const reset = html`<button
    class="text-button"
    data-action="starter"
    aria-disabled=${code === starter}
    @click=${() => saveCode(variant, part, '')}
  >
    ${t('exercise.program.reset')}
  </button>`;
  return html`<div class="program-editor">
    <div class="code-field" data-editor @focusin=${() => player.pause()} ${field}></div>
    <details class="hint">
      <summary>${t('exercise.program.help')}</summary>
      <p>${t('exercise.program.language')}</p>
      <p>${t('exercise.program.keys')}</p>
    </details>
    ${reset}
  </div>`;
}

/** Says what happens in a scenario, and lists the calls that the function answered in it. */
function scenario({ playback }: View, own: Playback, explanation = ''): TemplateResult {
  const isShown = playback?.setup === own.inputs.setup && playback.script === own.inputs.script;
  const step = isShown && player.step.value;
  const line = ({ text, result, output, event }: Call): TemplateResult =>
    html`<li>
      <button
        aria-current=${Boolean(step && step.from < event && event <= step.to)}
        @click=${() => playScenario(own, event)}
      >
        ${text} <b>→ ${result}</b>
      </button>
      ${output ? html`<samp>${output}</samp>` : nothing}
    </li>`;
  return html`${authoredText(own.story)}
    <p>${t(own.calls ? 'exercise.program.calls' : 'exercise.program.noCalls')}</p>
    <div class="program-calls">
      <ol>
        ${own.calls?.map(line)}
      </ol>
    </div>
    ${explanation ? authoredText(explanation) : nothing}
    <button class="text-button" data-action="scenario" @click=${() => playScenario(own, 0)}>
      ${t('exercise.program.watch')}
    </button>`;
}

function testResult(current: View, { prompt, met, failure, explanation }: Item): TemplateResult {
  const name = html`<span>${unsafeHTML(prompt)}</span>`;
  if (!checking || (!met && !failure)) {
    return html`<li data-status="open">
      <p class="test-name"><span>•</span>${name}</p>
    </li>`;
  }
  const title = html`<p class="test-name">
    ${icon(met ? 'check' : 'cross')}
    <span class="sr-only">${t(met ? 'exercise.program.passed' : 'exercise.program.failed')}</span>
    ${name}
  </p>`;
  if (!failure) return html`<li data-status="met">${title}</li>`;
  return html`<li class="result mistake" data-status="violated">
    ${title} ${scenario(current, failure, explanation)}
  </li>`;
}

function conclusion(current: View): Content {
  const { debrief, program } = current.screen;
  if (!checking || !program?.kafkaRule) return nothing;
  const label = t('exercise.program.kafkaRule');
  return html`<div class="result solved">
    <b>${t('exercise.program.solved', { n: program.scenarios })}</b>
    ${authoredText(debrief)}
    <details class="kafka-rule">
      <summary>${label}</summary>
      <div class="code-field" ${codeField({ code: program.kafkaRule.trimEnd(), label })}></div>
    </details>
    ${scenario(current, program.example!)}
  </div>`;
}

export function programWork(current: View): TemplateResult {
  const { items, problem } = current.screen;
  const isOutdated = current.tested !== undefined && !isTested(current);
  return html`${editor(current)}
    <div class="test-results" ?data-outdated=${isOutdated}>
      <div role="alert">
        ${problem ? html`<p class="result mistake code-error">${problem}</p>` : nothing}
      </div>
      <ul aria-label=${t('exercise.program.tests')}>
        ${items.map((item) => testResult(current, item))}
      </ul>
      ${conclusion(current)}
      <p class="hint">${t('exercise.program.scoring')}</p>
    </div>`;
}
