// The controls for a prompt and the explanations of its mistakes, which lie in the open controller.

import { html, nothing, render, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Machine, MachineState } from '../../gen/diagram.ts';
import type { Item, Move, Prompt } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import type { Annotations } from '../../views/cluster/annotations.ts';
import { placeAt } from '../../views/cluster/buttons.ts';
import { arrangeColumn, spacings } from '../../views/cluster/panels/column.ts';
import { layoutMachine } from '../../views/cluster/panels/machine.ts';
import { isPhone } from '../../views/cluster/widths.ts';
import { checkAndShow, setAnswer } from './checking.ts';
import {
  feedback,
  isUnchanged,
  itemOf,
  mark,
  marksInPicture,
  offersOwnRun,
  openPrompt,
  selectPart,
  summary,
} from './moves.ts';
import { afterPath, chosen } from './moves-scene.ts';
import { answerField, brokerQuestion, selectBroker } from './questions.ts';
import { answers, inspectedPart, isChecked, locked, promptIndex, type View } from './state.ts';

/** The share of a wide prompt that a machine takes, beside the question. */
const MACHINE_SHARE = 0.58;

function arrange(machine: Machine, width: number) {
  return arrangeColumn(
    machine,
    [machine],
    isPhone(width) ? width : MACHINE_SHARE * width,
    spacings.unlabeled,
  );
}

/** The mark goes before the student's answer. After it, a cross would seem to be about Kafka's. */
function ownMark(item: Item): Content {
  return isChecked(item) ? mark(item.met) : nothing;
}

function correction(item: Item): Content {
  if (!isChecked(item) || item.met) return nothing;
  return html`<span class="move-correction">
    ${t('exercise.moves.kafka')} ${unsafeHTML(item.want)}
  </span>`;
}

function row(current: View, move: Move): TemplateResult {
  const item = itemOf(current, move);
  const label = html`${ownMark(item)} ${move.label}`;
  // A final answer leaves the room of its options to the explanation.
  const answer =
    locked.value && isChecked(item)
      ? html`<p class="move-row is-final" data-id=${item.id}>
          <b>${label}</b>
          <span>${item.got ? unsafeHTML(item.got) : t('exercise.noAnswer')}</span>
          ${correction(item)}
        </p>`
      : answerField(current, item, 'move-row', label, correction(item));
  return html`${answer} ${feedback(current, item)}`;
}

/** Every state is a button, even one without an edge from the token's. */
function pathControls(current: View, machine: Machine, move: Move, width: number): TemplateResult {
  const path = chosen(answers.value, move);
  const moved = afterPath(machine, path);
  const token = moved.tokens![0]!;
  const arrangement = arrange(machine, width);
  const { states, height } = arrangement;
  const enter = (id: string): void => {
    if (id !== token.state) setAnswer(current, move.id, [...path, id].join(','));
    else if (path.length === 0) setAnswer(current, move.id, move.unchanged);
  };
  const button = ({ id, label }: MachineState): TemplateResult =>
    html`<button
      value=${id}
      aria-label=${label}
      aria-current=${id === token.state}
      ?disabled=${locked.value}
      ${placeAt(states.get(id)!)}
      @click=${() => enter(id)}
    ></button>`;
  return html`<div class="move-machine" data-id=${move.id}>
    <svg width=${arrangement.width} height=${height} aria-hidden="true">
      ${layoutMachine(moved, arrangement).draw(moved, moved, 1)}
    </svg>
    ${machine.states.map(button)}
  </div>`;
}

function pathSoFar(current: View, prompt: Prompt): TemplateResult {
  const move = prompt.moves[0]!;
  const item = itemOf(current, move);
  return html`<div>
    <p class="move-path" role="status">
      <b>${ownMark(item)} ${summary(prompt, move)}</b> ${correction(item)}
    </p>
    ${feedback(current, item)}
  </div>`;
}

function undoButton(current: View, move: Move): TemplateResult {
  const path = chosen(answers.value, move);
  return html`<button
    class="box"
    data-action="undo-move"
    aria-disabled=${path.length === 0}
    @click=${() => path.length > 0 && setAnswer(current, move.id, path.slice(0, -1).join(','))}
  >
    ${t('exercise.moves.undo')}
  </button>`;
}

function noChangeButton(current: View, prompt: Prompt): TemplateResult {
  const [{ moves }, isPressed] = [prompt, isUnchanged(prompt)];
  const press = (): void => {
    for (const { id, unchanged } of moves) setAnswer(current, id, isPressed ? '' : unchanged);
  };
  return html`<button class="box" data-action="no-change" aria-pressed=${isPressed} @click=${press}>
    ${t('exercise.moves.noChange')}
  </button>`;
}

function pager(current: View, prompts: Prompt[], index: number): TemplateResult {
  const isLast = index === prompts.length - 1;
  const isOver = isLast && locked.value;
  const isAnswered = prompts[index]!.moves.every(({ id }) => answers.value[id]);
  // Check takes the place of Next, so the second click of a double click must not reach it.
  const advance = ({ detail: clicks }: MouseEvent): void => {
    if (!isLast) openPrompt(index + 1);
    else if (clicks < 2) void checkAndShow();
  };
  return html`<button
      class="box"
      data-action="previous-move"
      ?disabled=${index === 0}
      @click=${() => openPrompt(index - 1)}
    >
      ${t('player.back')}
    </button>
    <button
      class=${isAnswered && !isOver && !offersOwnRun(current) ? 'primary' : 'box'}
      data-action="next-move"
      ?disabled=${isOver}
      @click=${advance}
    >
      ${isLast && !isOver ? t('exercise.check') : html`${t('player.next')} ${icon('arrow')}`}
    </button>`;
}

function card(current: View, prompts: Prompt[], index: number, width: number): TemplateResult {
  const prompt = prompts[index]!;
  const { machine, moves, question, znode } = prompt;
  const body = machine
    ? pathControls(current, machine, moves[0]!, width)
    : moves.map((move) => row(current, move));
  return html`<section
    class="move-prompt ${isPhone(width) ? 'is-narrow' : machine && 'has-machine'}"
    aria-labelledby="move-question"
  >
    <h3 id="move-question" tabindex="-1">
      <span>${t('exercise.moves.position', { n: index + 1, m: prompts.length })}</span> ${question}
    </h3>
    <div class="move-body">${keyed(index, body)}</div>
    ${machine ? pathSoFar(current, prompt) : nothing}
    <div class="move-buttons">
      ${machine && !locked.value ? undoButton(current, moves[0]!) : nothing}
      ${(machine || znode) && !locked.value ? noChangeButton(current, prompt) : nothing}
      ${pager(current, prompts, index)}
    </div>
  </section>`;
}

/** Returns the height of the tallest card, which the diagram needs before it can place anything. */
function measure(cards: TemplateResult[], width: number): number {
  // A form keeps these radio buttons out of the groups of the real ones.
  const probe = document.createElement('form');
  probe.className = 'move-probe';
  probe.style.width = `${width}px`;
  render(cards, probe);
  const height = document.body.appendChild(probe).offsetHeight;
  probe.remove();
  return height;
}

/** Returns the open prompt. */
export function diagramPrompt(current: View): Annotations['prompt'] {
  const { prompts } = current.screen.moves!;
  const index = promptIndex.value;
  const heights: Record<number, number> = {};
  const height = (width: number): number => {
    // A phone scrolls from prompt to prompt. Elsewhere the tallest decides, so that the buttons stay put.
    const indexes = isPhone(width) ? [index] : [...prompts.keys()];
    heights[width] ??= measure(
      indexes.map((i) => card(current, prompts, i, width)),
      width,
    );
    return heights[width];
  };
  return {
    part: inspectedPart.value ?? prompts[index]!.part,
    height,
    content: inspectedPart.value ? undefined : (width) => card(current, prompts, index, width),
    onPart: selectPart,
    onNode: brokerQuestion(current) ? selectBroker : undefined,
    badges: marksInPicture(current),
  };
}
