// "Be the controller": the picture with the student's moves, the list of them, and the playback after Check.
// prompt.ts has the controls with which they are made.

import { computed } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Scene, Item as Znode } from '../../gen/diagram.ts';
import type { Item, Move, Prompt } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { authoredText } from '../player/authored.ts';
import { chosen, sceneWithMoves } from './moves-scene.ts';
import { focusPrompt, reveal, setRevealed, showMoment } from './playback.ts';
import {
  activeItem,
  answers,
  inspectedPart,
  isChecked,
  promptIndex,
  type View,
  view,
  withView,
} from './state.ts';

export function itemOf({ screen }: View, { id }: Move): Item {
  return screen.items.find((item) => item.id === id)!;
}

export function isMove({ screen }: View, { id }: Item): boolean {
  return !!screen.moves?.prompts.some(({ moves }) => moves.some((move) => move.id === id));
}

/** Returns an answer in few words, such as "ISR [0, 2]" or "Online → Offline". */
export function summary({ machine }: Prompt, move: Move): string {
  const ids = chosen(answers.value, move);
  const isBlank = !answers.value[move.id];
  if (machine) {
    if (!isBlank && ids.length === 0) return t('exercise.moves.noChange');
    const labels = [machine.tokens![0]!.state, ...ids].flatMap(
      (id) => machine.states.find((state) => state.id === id)?.label ?? [],
    );
    return (isBlank ? [...labels, '?'] : labels).join(' → ');
  }
  if (isBlank) return `${move.label} ?`;
  const list = ids
    .filter((id) => id !== '-1')
    .sort()
    .join(', ');
  const name = move.request ? `${move.label} →` : move.label;
  if (!list) return `${name} ${t('exercise.moves.none')}`;
  return itemOf(view.value!, move).control === 'multi' ? `${name} [${list}]` : `${name} ${list}`;
}

/** Returns a mark for each znode or part of the controller that has checked moves, by ID. */
export function marksInPicture(current: View): Map<string, TemplateResult> {
  const results = new Map<string, boolean>();
  for (const { znode, part, moves } of current.screen.moves!.prompts) {
    for (const { met } of moves.map((move) => itemOf(current, move)).filter(isChecked)) {
      results.set(znode ?? part, met && results.get(znode ?? part) !== false);
    }
  }
  return new Map([...results].map(([id, isCorrect]) => [id, mark(isCorrect)]));
}

/** Reports whether the answers to a prompt leave everything as it is. */
export function isUnchanged({ moves }: Prompt): boolean {
  const sorted = (answer = ''): string => answer.split(',').sort().join();
  return moves.every(({ id, unchanged }) => sorted(answers.value[id]) === sorted(unchanged));
}

/** The old value stays in sight, because the other moves depend on it. */
function withWrite(znode: Znode, prompt: Prompt): Znode {
  const value = prompt.moves.map((move) => summary(prompt, move)).join(' · ');
  const write = t('exercise.moves.write', { value });
  if (!prompt.moves.some(({ id }) => answers.value[id])) return { ...znode, note: write };
  if (isUnchanged(prompt)) return { ...znode, note: t('exercise.moves.noWrite') };
  const { style: _, ...written } = znode;
  const note = t('exercise.moves.before', { value: znode.value });
  return { ...written, value: write, note, changed: true };
}

/** The picture with the student's moves, while that is on the screen. */
export const movesScene = computed((): Scene | undefined => {
  const current = view.value;
  if (!current?.screen.moves || current.revealed) return undefined;
  return sceneWithMoves(current.screen.moves, answers.value, withWrite);
});

/** Shows a prompt, even during the playback, and moves the focus to its question. */
export async function openPrompt(index: number): Promise<void> {
  promptIndex.value = index;
  inspectedPart.value = activeItem.value = undefined;
  if (view.value?.revealed) await setRevealed(false);
  requestAnimationFrame(focusPrompt);
}

/** Opens a part's next prompt. A part without any expands, or goes back to the open prompt. */
export function selectPart(id: string): void {
  const { prompts } = view.value!.screen.moves!;
  const own = prompts.flatMap(({ part }, index) => (part === id ? [index] : []));
  const isReturn = inspectedPart.value !== undefined && own.includes(promptIndex.value);
  const next =
    own.find((index) => (isReturn ? index === promptIndex.value : index > promptIndex.value)) ??
    own[0];
  if (next === undefined && inspectedPart.value !== id) inspectedPart.value = id;
  else void openPrompt(next ?? promptIndex.value);
}

export function mark(met: boolean): TemplateResult {
  return html`<span class="move-mark" data-correct=${met}>
    ${icon(met ? 'check' : 'cross')}
    <span class="sr-only">${t(met ? 'exercise.correct' : 'exercise.incorrect')}</span>
  </span>`;
}

/** Explains a wrong move. */
export function feedback(current: View, item: Item): Content {
  if (!isChecked(item) || item.met) return nothing;
  const play = (): void =>
    item.effect && mayWatch(current) ? watch(true) : showMoment(item.event);
  return html`<div class="result mistake" data-id=${item.id}>
    ${item.effect ? html`<strong>${unsafeHTML(item.effect)}</strong>` : nothing}
    ${authoredText(item.explanation)}
    <button class="text-button" data-action="moment" @click=${play}>${t('exercise.event')}</button>
  </div>`;
}

export function moveList(current: View): Content {
  const { screen, revealed } = current;
  if (!screen.moves) return nothing;
  const entry = (prompt: Prompt, index: number): TemplateResult => {
    const answer = (move: Move): Content => {
      const item = itemOf(current, move);
      if (!answers.value[move.id] && !isChecked(item)) return nothing;
      return html`<span
        >${isChecked(item) ? mark(item.met) : nothing} ${summary(prompt, move)}</span
      >`;
    };
    return html`<li>
      <button
        data-moves=${JSON.stringify(prompt.moves.map(({ id }) => id))}
        aria-current=${index === promptIndex.value && !revealed ? 'step' : nothing}
        @click=${() => openPrompt(index)}
      >
        <b>${index + 1}. ${prompt.title}</b> ${prompt.moves.map(answer)}
      </button>
    </li>`;
  };
  return html`<ol class="move-list" aria-label=${t('exercise.moves.list')}>
    ${screen.moves.prompts.map(entry)}
  </ol>`;
}

function watch(isOwn: boolean): void {
  void withView((current) =>
    reveal({ ...current, playback: isOwn ? current.screen.chosen : undefined }),
  );
}

/** Either run shows every answer, so they wait until all have been checked. */
function mayWatch({ screen }: View): boolean {
  return screen.items.every(isChecked);
}

export function offersOwnRun(current: View): boolean {
  return mayWatch(current) && current.screen.items.some(({ effect, met }) => effect && !met);
}

export function playbackButtons(current: View): Content {
  const { screen, revealed, playback } = current;
  if (!screen.moves) return nothing;
  const back = html`<button
    class="box"
    data-action="back"
    @click=${() => openPrompt(promptIndex.value)}
  >
    ${t('exercise.moves.back')}
  </button>`;
  const kafka = html`<button class="box" data-action="watch" @click=${() => watch(false)}>
    ${icon('run')} ${t('exercise.moves.watchKafka')}
  </button>`;
  const own = html`<button
    class=${revealed ? 'box' : 'primary'}
    data-action="watch-choice"
    @click=${() => watch(true)}
  >
    ${icon('run')} ${t('exercise.moves.watchOwn')}
  </button>`;
  return html`<div class="move-playback">
    ${revealed || inspectedPart.value ? back : nothing}
    ${offersOwnRun(current) && !playback ? own : nothing}
    ${mayWatch(current) && (!revealed || playback) ? kafka : nothing}
  </div>`;
}
