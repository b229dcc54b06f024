// The player's buttons and scrubber. Buttons use aria-disabled, because a disabled button would
// drop the keyboard focus when the reader reaches the first or last step.

import { html, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { type Player, speeds } from '../../engine/player.ts';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import { classNames, cssVars, inputValue } from '../../ui/template.ts';

/** With more steps than this, the scrubber is one continuous bar. */
const maxSegments = 40;

/** Returns the position in words, such as "Step 5 of 11". */
export function positionLabel(player: Player): string {
  const position = { n: player.index.value + 1, total: player.steps.value.length };
  return player.step.value?.label ?? t('player.position', position);
}

/** Renders Back, Next and Replay. */
export function stepButtons(player: Player): TemplateResult {
  const nextLabel = player.phase.value === 'animating' ? undefined : player.step.value?.nextLabel;
  return html`<button
      class="box"
      data-action="back"
      aria-disabled=${player.index.value === 0}
      @click=${() => player.back()}
    >
      ${t('player.back')}
    </button>
    <button
      class="primary"
      data-action="next"
      aria-disabled=${player.atEnd.value && player.phase.value !== 'animating'}
      @click=${() => player.next()}
    >
      ${nextLabel ?? t('player.next')} ${icon('arrow')}
    </button>
    <button class="box" data-action="replay" @click=${() => player.replay()}>
      ${icon('replay')} ${t('player.replay')}
    </button>`;
}

export function playButton(player: Player): TemplateResult {
  const playing = player.playing.value;
  return html`<button class="box" data-action="play" @click=${() => player.togglePlayback()}>
    ${icon(playing ? 'pause' : 'run')} ${t(playing ? 'player.pause' : 'player.play')}
  </button>`;
}

export function speedSelect(player: Player): TemplateResult {
  const option = (speed: number): TemplateResult =>
    html`<option value=${speed} .selected=${live(speed === player.speed.value)}>${speed}×</option>`;
  return html`<select
    class="box speed-select"
    aria-label=${t('player.speed')}
    @change=${(e: Event) => player.setSpeed(Number(inputValue(e)))}
  >
    ${speeds.map(option)}
  </select>`;
}

function scrubberTrack(player: Player): TemplateResult | TemplateResult[] {
  const [steps, index] = [player.steps.value, player.index.value];
  if (steps.length > maxSegments) {
    return html`<i class="reached" ${cssVars({ '--span': index + 1 })}></i>
      <i ${cssVars({ '--span': steps.length - index - 1 })}></i>`;
  }
  return steps.map(({ marker }, i) => {
    const classes = { reached: i <= index, current: i === index, optional: marker === 'optional' };
    return html`<i class=${classNames(classes)}></i>`;
  });
}

/** Renders one segment per step, under a transparent native slider that handles all input. */
export function scrubber(player: Player): TemplateResult {
  const count = Math.max(1, player.steps.value.length);
  const showTitle = (e: PointerEvent): void => {
    const slider = e.currentTarget as HTMLElement;
    const index = Math.floor((e.offsetX / slider.clientWidth) * count);
    slider.title = player.steps.value[index]?.title ?? '';
  };
  return html`<div class="step-scrubber" ${cssVars({ '--count': count })}>
    ${scrubberTrack(player)}
    <input
      type="range"
      min="1"
      max=${count}
      .value=${live(String(player.index.value + 1))}
      aria-label=${t('player.steps')}
      aria-valuetext="${positionLabel(player)}: ${player.step.value?.title}"
      @input=${(e: Event) => player.goTo(Number(inputValue(e)) - 1)}
      @pointermove=${showTitle}
    />
  </div>`;
}
