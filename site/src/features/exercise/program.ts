// The work area of a programming task: the editor, the results of the tests, and the calls in the
// scenario that the diagram plays.

import { type Signal, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import * as engine from '../../engine/client.ts';
import type { Monitor } from '../../engine/isolated.ts';
import type { Call, Item, Playback, Screen } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { notice, showError } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { isStacked } from '../../state/viewport.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { withCode } from '../../views/narration/prose.ts';
import { authoredText } from '../player/authored.ts';
import { checking } from './assignment.ts';
import { codeField } from './code-field.ts';
import { pauseRows, playRows, rowMarks, violation } from './counterexample.ts';
import { grade, gradeVariant } from './grading.ts';
import { loadWork, saveEdit, type Variant } from './saved/attempts.ts';
import { show, type View, view, withView } from './state.ts';

/** The running tests, by the visit to a part, each of which has its own Variant. */
const testing = signal<{ variant: Variant; canceler: AbortController; states: Signal<number> }[]>(
  [],
);

function runningTest({ variant }: View): (typeof testing.value)[number] | undefined {
  return testing.value.find((other) => other.variant === variant);
}

export function cancelTests(): void {
  for (const { canceler } of testing.value) canceler.abort();
}

function stageIDs({ entry }: Variant, below = Infinity): string[] {
  return entry.exercise.parts.filter(({ stage }) => stage && stage < below).map(({ id }) => id);
}

/** Returns the stages of the election that precede a part. Any other kind of part has none. */
function stagesBefore(variant: Variant, part: string): string[] {
  return stageIDs(variant, variant.entry.exercise.parts.find(({ id }) => id === part)!.stage ?? 0);
}

/**
 * The code in the editor. Nothing is saved until the student edits the starter code. A stage of the election
 * starts with the program of the nearest earlier stage that has one, or else of a later one.
 */
function currentCode({ variant, part, screen }: View): string {
  const others = screen.program!.election
    ? [...stagesBefore(variant, part).reverse(), ...stageIDs(variant)]
    : [];
  const saved = [part, ...others].map((id) => loadWork(variant, id).code);
  return saved.find(Boolean) ?? screen.program!.starter;
}

/** Reports whether the results on the screen are those of the code in the editor. */
export function isTested(current: View): boolean {
  return current.tested === currentCode(current);
}

function showScenario(current: View, playback: Playback, playFrom: number): Promise<void> {
  const screen = { ...current.screen, from: -1, ...(playback.show && { show: playback.show }) };
  return show({ ...current, screen, playback: playback.inputs, revealed: true }, playFrom);
}

/** Plays a scenario from the step that contains an event. */
function playScenario(playback: Playback, event: number): void {
  void withView(async (current) => {
    await showScenario(current, playback, event);
    document.getElementById('stage')?.scrollIntoView({ block: 'nearest' });
  });
}

/** On a phone, the diagram is above the results, and each step that plays would scroll back to it. */
function scrollToResults(): void {
  if (violation.value) {
    // The counterexample explains itself, and is best read beside the code.
    const target = isStacked() ? '#stage' : '.program-editor';
    document.querySelector(target)?.scrollIntoView({ block: isStacked() ? 'start' : 'end' });
    return;
  }
  document
    .querySelector('.test-results :is(.mistake, .solved)')
    ?.scrollIntoView({ block: 'nearest' });
  if (document.querySelector('.player')?.scrollTop) player.pause();
}

/** The tests can take long, so only their results go through the queue. */
async function test(asked: View, monitor: Monitor): Promise<void> {
  const { variant, part } = asked;
  const code = currentCode(asked);
  if (code !== asked.screen.program!.starter) saveEdit(variant, part, { code }); // It may be another stage's.
  const score = async (id: string): Promise<Screen> => {
    const work = { ...loadWork(variant, id), code };
    return (await grade(variant, id, work, (...args) => engine.testCode(...args, monitor))).screen;
  };
  const screen = await score(part);
  // The stages share one program, so it earns the earlier ones that it passes, whatever happened in this one.
  for (const earlier of stagesBefore(variant, part)) {
    if (loadWork(variant, earlier).kept.length === 0 && (await score(earlier)).points === 0) break;
  }
  await withView(async (current) => {
    const next = { ...current, screen, tested: code, playback: undefined, revealed: false };
    const example = checking && screen.program!.example;
    // The steps that lead up to the answer are on the timeline.
    const call =
      example && (example.calls?.find(({ isSuspect }) => isSuspect) ?? example.calls?.[0]);
    await (example ? showScenario(next, example, call ? call.event : 0) : show(next));
    requestAnimationFrame(scrollToResults);
    if (screen.points > 0) await gradeVariant(variant);
  }, asked);
}

async function runTests(): Promise<void> {
  const asked = view.value!;
  if (runningTest(asked)) return;
  player.pause();
  const running = { variant: asked.variant, canceler: new AbortController(), states: signal(0) };
  const monitor: Monitor = {
    signal: running.canceler.signal,
    onProgress: (states) => (running.states.value = states),
  };
  testing.value = [...testing.value, running];
  await test(asked, monitor).catch((error) => monitor.signal.aborted || showError(error));
  testing.value = testing.value.filter((other) => other !== running);
}

export function runButton(current: View, isPrimary: boolean): TemplateResult {
  const running = runningTest(current);
  const cancel = (): void => {
    running?.canceler.abort();
    document.querySelector<HTMLElement>('[data-action=test]')?.focus();
  };
  return html`<button
      class=${isPrimary ? 'primary' : 'box'}
      data-action="test"
      aria-disabled=${Boolean(running)}
      @click=${runTests}
    >
      ${t('exercise.program.run')}
    </button>
    ${running ? html`<button class="box" data-action="cancel-test" @click=${cancel}>${t('dialog.cancel')}</button>` : nothing}`;
}

/** This is outside the status, which a screen reader would announce at every change. */
export function testProgress(current: View): Content {
  const n = runningTest(current)?.states.value;
  return n
    ? html`<p class="hint test-progress">${t('exercise.election.progress', { n })}</p>`
    : nothing;
}

export function testSummary(current: View): string {
  const { items, problem, points, bestPoints, maxPoints } = current.screen;
  if (runningTest(current)) return t('exercise.program.running');
  if (current.tested === undefined) {
    return checking && bestPoints > 0 ? t('exercise.best', { n: bestPoints, m: maxPoints }) : '';
  }
  if (!isTested(current)) return t('exercise.program.edited');
  const { election } = current.screen.program!;
  if (checking && election?.summary && points === 0) return election.summary;
  if (problem) return t('exercise.program.notTested');
  if (!checking) return t('exercise.checkingOff');
  const n = items.filter(({ met }) => met).length;
  if (n < items.length) return t('exercise.program.passing', { n, m: items.length });
  return t('exercise.points', { n: points, m: maxPoints });
}

function restoreButton(
  { variant, part }: View,
  version: 'starter' | 'passing' | 'kafka',
  code: string,
): Content {
  const label = t(`exercise.program.restore.${version}`);
  const restore = async (): Promise<void> => {
    const warning = html`<p>${t('exercise.program.restoreWarning')}</p>`;
    if (await confirmDialog(label, warning, label)) saveEdit(variant, part, { code });
  };
  return html`<button class="text-button" data-action=${version} @click=${restore}>
    ${label}
  </button>`;
}

function pause(): void {
  player.pause();
  pauseRows();
}

function editor(current: View): TemplateResult {
  const { variant, part, screen } = current;
  const { starter, errorLine, election } = screen.program!;
  const change = (code: string): void => {
    player.pause(); // On a phone, each new step scrolls to the diagram.
    saveEdit(variant, part, { code: code || '\n' }); // An empty string would bring the starter code back.
  };
  const code = currentCode(current);
  const error = errorLine ? [{ line: errorLine, kind: 'error' as const }] : [];
  const field = codeField({
    code,
    label: t('exercise.program.editor'),
    actions: {
      change,
      run: () => void runTests(),
      rejectLong: () => (notice.value = t('exercise.program.tooLong')),
    },
    marks: isTested(current) ? [...error, ...rowMarks()] : [],
  });
  const passingCode = (checking && loadWork(variant, part).kept.at(-1)?.code) || '';
  const kept = html`<p class="hint passing-code">
    ${t('exercise.program.kept')}
    ${code === passingCode ? nothing : restoreButton(current, 'passing', passingCode)}
  </p>`;
  return html`<div class="program-editor">
    <div class="code-field" data-editor @focusin=${pause} ${field}></div>
    <details class="hint" ?open=${Boolean(errorLine)}>
      <summary>${t('exercise.program.help')}</summary>
      <p>${t('exercise.program.language')}</p>
      <p>${t('exercise.program.keys')}</p>
    </details>
    ${code === starter ? nothing : restoreButton(current, 'starter', election ? starter : '')}
    ${passingCode && !(code === passingCode && isTested(current)) ? kept : nothing}
  </div>`;
}

/** Says what happens in a scenario, and lists the calls that the function answered in it. */
function scenario({ playback }: View, own: Playback): TemplateResult {
  const isShown = playback?.setup === own.inputs.setup && playback.script === own.inputs.script;
  const step = isShown && player.step.value;
  const calls = own.calls ?? [];
  const line = ({ text, result, output, event, isSuspect }: Call): TemplateResult =>
    html`<li>
      <button
        aria-current=${Boolean(step && step.from < event && event <= step.to)}
        @click=${() => playScenario(own, event)}
      >
        ${text} <b>→ ${result}</b>
        ${isSuspect ? html`<em>${t('exercise.program.suspect')}</em>` : nothing}
      </button>
      ${output ? html`<samp>${output}</samp>` : nothing}
    </li>`;
  return html`${authoredText(own.story)}
    <p>${t(own.calls ? 'exercise.program.calls' : 'exercise.program.noCalls')}</p>
    <div class="program-calls">
      <ol>
        ${calls.map(line)}
      </ol>
    </div>
    ${own.harm ? html`<p class="program-harm">${unsafeHTML(own.harm)}</p>` : nothing}
    <button class="text-button" data-action="scenario" @click=${() => playScenario(own, 0)}>
      ${t('exercise.program.watch')}
    </button>`;
}

function smallestCall({ text, result, output }: Call): TemplateResult {
  return html`<p>${t('exercise.program.smallest')}</p>
    <p class="failing-call">
      ${text} <b>→ ${result}</b> ${output ? html`<samp>${output}</samp>` : nothing}
    </p>`;
}

function watchCounterexample(): void {
  playRows(1);
  requestAnimationFrame(scrollToResults);
}

function testResult(current: View, item: Item): TemplateResult {
  const { prompt, met, failingCall, failure, explanation } = item;
  const broken = violation.value;
  const name = html`<span>${broken?.title ?? unsafeHTML(prompt)}</span>`;
  if (!checking || (!met && !failingCall && !broken)) {
    return html`<li data-status="open">
      <p class="test-name"><span>•</span>${name}</p>
    </li>`;
  }
  const title = html`<p class="test-name">
    ${icon(met ? 'check' : 'cross')}
    <span class="sr-only">${t(met ? 'exercise.program.passed' : 'exercise.program.failed')}</span>
    ${name}
  </p>`;
  if (broken) {
    return html`<li class="result mistake" data-status="violated">
      ${title}
      <p>${withCode(broken.text)}</p>
      ${authoredText(explanation)}
      <button class="text-button" data-action="scenario" @click=${watchCounterexample}>
        ${t('exercise.election.watch')}
      </button>
    </li>`;
  }
  if (!failingCall) return html`<li data-status="met">${title}</li>`;
  return html`<li class="result mistake" data-status="violated">
    ${title} ${smallestCall(failingCall)} ${authoredText(explanation)}
    ${failure ? scenario(current, failure) : html`<p>${t('exercise.program.notPlayed')}</p>`}
  </li>`;
}

function kafkaRule(current: View, code: string): TemplateResult {
  const label = t('exercise.program.kafkaRule');
  return html`<details class="kafka-rule">
      <summary>${label}</summary>
      <div class="code-field" ${codeField({ code: code.trimEnd(), label })}></div>
    </details>
    ${current.screen.program!.election ? restoreButton(current, 'kafka', code) : nothing}`;
}

function conclusion(current: View): Content {
  const { debrief, program, points } = current.screen;
  if (!checking || !program || points === 0) return nothing;
  return html`<div class="result solved">
    <b>${program.election?.summary ?? t('exercise.program.solved', { n: program.calls })}</b>
    ${authoredText(debrief)} ${program.kafkaRule ? kafkaRule(current, program.kafkaRule) : nothing}
    ${program.example ? scenario(current, program.example) : nothing}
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
