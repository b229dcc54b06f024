// The narration of a slider step: the request for a guess, and then what the selected run shows.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Slider, SliderRow } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import { isStacked } from '../../state/viewport.ts';
import { icon } from '../../ui/icons.ts';
import { prefersReducedMotion } from '../../ui/reduced-motion.ts';
import type { Content } from '../../ui/template.ts';
import { authoredText } from '../player/authored.ts';
import { turnBox } from './action.ts';
import { sliderAnswer } from './answers.ts';
import { revealResults, stateOf } from './slider.ts';
import { readout, variantSwitch } from './slider-control.ts';
import type { SliderState } from './slider-state.ts';

function askForGuess(state: SliderState): TemplateResult {
  const { html: prompt, values } = state.slider;
  const guess = (): void => {
    revealResults(state, true);
    document.getElementById('slider')?.focus({ preventScroll: true });
  };
  const instruction = html`${authoredText(prompt)}
    <p>${t('slider.move')}</p>`;
  const button = html`<p class="step-buttons">
    <button class="primary" data-action="guess" @click=${guess}>
      ${t('slider.guess', { value: values[state.position.value]!.text })}
    </button>
  </p>`;
  return turnBox(t('slider.guessFirst'), instruction, button);
}

/** Gives the verdict on the guess, if there is one, and the answer. */
function guessResult(state: SliderState): Content {
  const { shownGuess: guess, slider, variant, variantIndex, position } = state;
  const answer = sliderAnswer(slider, variantIndex.value, slider.values[position.value]!.number);
  if (guess === undefined) return answer ? html`<p class="slider-result">${answer}</p>` : nothing;
  const { number, text } = slider.values[guess]!;
  const isRight = variant.correct?.includes(number) ?? false;
  return html`<p class="slider-result">
    <b class="answer-verdict" data-correct=${isRight}
      >${t(isRight ? 'question.right' : 'question.wrong')}</b
    >
    ${isRight ? nothing : t('slider.guessed', { value: text.replace(' ', '\u00a0') })} ${answer}
  </p>`;
}

function table({ label, headings: measured, variants, rows }: Slider): TemplateResult {
  const hasVariants = variants.length > 1;
  const row = ({ variant, values, region, html: text, measures }: SliderRow): TemplateResult =>
    html`<tr>
      ${hasVariants ? html`<td>${variant}</td>` : nothing}
      <th scope="row">${values}</th>
      <td>${region} ${authoredText(text)}</td>
      ${measures.map((measure) => html`<td>${measure}</td>`)}
    </tr>`;
  const first = hasVariants ? [t('slider.variant')] : [];
  const headings = [...first, label, t('slider.result'), ...measured];
  // A table ignores the size that hides an element, so it needs a wrapper.
  return html`<div class="sr-only">
    <table>
      <tr>
        ${headings.map((heading) => html`<th scope="col">${heading}</th>`)}
      </tr>
      ${rows.map(row)}
    </table>
  </div>`;
}

/** With reduced motion, the step's bar goes through the run instead. */
function watchButton(): Content {
  if (prefersReducedMotion()) return nothing;
  return html`<button class="action-button box" data-action="watch" @click=${() => player.replay()}>
    ${icon('run')} ${t('slider.watch')}
  </button>`;
}

/** Renders a slider step's text. Once the results are shown, they come before the introduction. */
export function sliderText(slider: Slider, introduction: TemplateResult): TemplateResult {
  const state = stateOf(slider);
  if (!state.isRevealed.value) {
    // Below the diagram, there is room for only one of them, and a guess needs its question.
    return isStacked() && state.isMoved
      ? html`${askForGuess(state)} ${introduction}`
      : html`${introduction} ${askForGuess(state)}`;
  }
  const { title, text } = readout(state);
  return html`${guessResult(state)}
    <div class="step-action slider-readout">
      <h2>${title}</h2>
      ${text}
      <div class="slider-buttons">${variantSwitch(state)} ${watchButton()}</div>
    </div>
    ${introduction} ${table(slider)}`;
}
