// The controls for answering questions, and their feedback.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Node } from '../../gen/diagram.ts';
import type { Item, Label } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import { type Content, inputValue } from '../../ui/template.ts';
import { nameOf } from '../../views/cluster/ids.ts';
import { authoredText } from '../player/authored.ts';
import { terms } from './assignment.ts';
import { setAnswer } from './checking.ts';
import { showMoment } from './playback.ts';
import { wrongForms } from './rules/scoring.ts';
import {
  activeItem,
  answers,
  inspectedPart,
  isChecked,
  locked,
  promptIndex,
  type View,
  view,
} from './state.ts';

interface Field {
  item: Item;
  answer: string;
  /** The option IDs in the answer. */
  chosen: string[];
  save: (answer: string) => void;
  /** What to enter instead, if the answer has the wrong form. */
  wantedForm: string;
}

/** Returns the answer after a click on an option. "None" excludes all others. */
function toggled({ isSingle }: Item, chosen: string[], id: string): string {
  if (isSingle) return id;
  if (chosen.includes(id)) return chosen.filter((other) => other !== id).join(',');
  return id === 'none' ? id : [...chosen.filter((other) => other !== 'none'), id].join(',');
}

/** Returns the questions on the screen that ask for brokers. With commands, a broker has a menu instead. */
function brokerQuestions({ screen, revealed }: View): Item[] {
  if (screen.commands || revealed || locked.value || inspectedPart.value) return [];
  const shown = screen.moves?.prompts[promptIndex.value]?.moves ?? screen.items;
  return screen.items.filter((item) => shown.some(({ id }) => id === item.id) && item.brokers);
}

/** Returns the question that a click on a broker answers. */
export function brokerQuestion(current: View): Item | undefined {
  const all = brokerQuestions(current);
  return all.find(({ id }) => id === activeItem.value) ?? all[0];
}

export function selectBroker(node: Node): void {
  const current = view.value!;
  const item = brokerQuestion(current);
  const option = item?.brokers?.[nameOf(node.id)];
  if (!item || !option) return;
  // A typed list may have words, full-width digits and any separators.
  const entry = item.control === 'text' ? /\d+/g : /[^,]+/g;
  const chosen = answers.value[item.id]?.normalize('NFKC').match(entry) ?? [];
  setAnswer(current, item.id, toggled(item, chosen, option));
  // One click settles a leader, so the following ones are for the ISR.
  const all = brokerQuestions(current);
  if (item.isSingle) activeItem.value = (all[all.indexOf(item) + 1] ?? item).id;
}

function optionInputs({ item, chosen, save }: Field): TemplateResult {
  const input = ({ id, text }: Label): TemplateResult =>
    html`<label class="exercise-option">
      <input
        type=${item.control === 'choice' ? 'radio' : 'checkbox'}
        name=${item.id}
        value=${id}
        .checked=${live(chosen.includes(id))}
        @change=${() => save(toggled(item, chosen, id))}
      />
      <span>${unsafeHTML(text)}</span>
    </label>`;
  return html`<div class="exercise-options">${item.options?.map(input)}</div>`;
}

function orderButtons({ item, chosen, save }: Field): TemplateResult {
  const button = ({ id, text }: Label): TemplateResult => {
    const taken = chosen.includes(id);
    return html`<button
      class="exercise-option"
      value=${id}
      aria-disabled=${taken}
      @click=${() => taken || save(toggled(item, chosen, id))}
    >
      <span>${unsafeHTML(text)}</span>
    </button>`;
  };
  const picked = (id: string): TemplateResult =>
    html`<li>${unsafeHTML(item.options?.find((option) => option.id === id)?.text)}</li>`;
  const sequence = html`<ol>
    ${chosen.map(picked)}
  </ol>`;
  return html`<div class="exercise-options">${item.options?.map(button)}</div>
    <div class="exercise-sequence" aria-live="polite">
      ${chosen.length > 0 ? sequence : html`<p class="hint">${t('exercise.orderHelp')}</p>`}
      <button class="text-button" @click=${() => save('')}>${t('exercise.clear')}</button>
    </div>`;
}

function control(field: Field, label: string): TemplateResult {
  switch (field.item.control) {
    case 'choice':
    case 'multi':
      return optionInputs(field);
    case 'order':
      return orderButtons(field);
    default:
      return html`<input
        type="text"
        maxlength="200"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        aria-labelledby=${label}
        aria-invalid=${field.wantedForm !== ''}
        aria-describedby=${field.wantedForm ? `${label}-form` : nothing}
        .value=${live(field.answer)}
        @input=${(e: Event) => field.save(inputValue(e))}
      />`;
  }
}

/** An incident stays hidden until it is solved. */
export function explanation({ screen }: View, item: Item): TemplateResult {
  if (screen.kind === 'incident') return authoredText(item.explanation);
  const want = html`<p>${t('exercise.want')} <b>${unsafeHTML(item.want)}</b></p>`;
  return html`${item.want ? want : nothing} ${authoredText(item.explanation)}
    <button class="text-button" data-action="moment" @click=${() => showMoment(item.event)}>
      ${t('exercise.event')}
    </button>`;
}

function verdict(current: View, item: Item): Content {
  if (!isChecked(item)) return nothing;
  if (item.met) return html`<p class="result right">${icon('check')} ${t('exercise.correct')}</p>`;
  return html`<div class="result mistake">
    <b>${icon('cross')} ${t('exercise.incorrect')}</b> ${explanation(current, item)}
  </div>`;
}

/** Renders an item's control between its label and its result. */
export function answerField(
  current: View,
  item: Item,
  className: string,
  label: unknown,
  result: Content,
): TemplateResult {
  const answer = answers.value[item.id] ?? '';
  const save = (value: string): void => setAnswer(current, item.id, value);
  const id = `question-${current.screen.items.indexOf(item)}`;
  const isMalformed =
    wrongForms(terms, current).includes(item) && current.work.answers[item.id] === answer;
  const wantedForm = isMalformed ? item.wantedForm! : '';
  const activate = (): void => {
    if (item.brokers) activeItem.value = item.id;
  };
  return html`<div
    class="exercise-question ${className}"
    data-id=${item.id}
    data-control=${item.control}
    ?data-unanswered=${answer === ''}
    ?data-active=${item === brokerQuestion(current)}
    @click=${activate}
    @focusin=${activate}
  >
    <p class="exercise-label" id=${id}>${label}</p>
    <fieldset aria-labelledby=${id} ?disabled=${locked.value}>
      ${control({ item, answer, chosen: answer ? answer.split(',') : [], save, wantedForm }, id)}
    </fieldset>
    ${wantedForm ? html`<p class="error" id="${id}-form" role="alert">${wantedForm}</p>` : result}
  </div>`;
}

export function question(current: View, item: Item): TemplateResult {
  return answerField(current, item, '', unsafeHTML(item.prompt), verdict(current, item));
}
