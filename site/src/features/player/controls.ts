// The player's buttons. Buttons use aria-disabled, because a disabled button would
// drop the keyboard focus when the reader reaches the first or last step.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { type Player, speeds } from '../../engine/player.ts';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import { inputValue } from '../../ui/template.ts';

/** Returns the position in words, such as "Step 5 of 11". */
export function positionLabel(player: Player): string {
  const position = { n: player.index.value + 1, total: player.steps.value.length };
  return player.step.value?.label ?? t('player.position', position);
}

export function backButton(player: Player): TemplateResult {
  return html`<button
    class="box"
    data-action="back"
    aria-disabled=${player.index.value === 0}
    @click=${() => player.back()}
  >
    ${t('player.back')}
  </button>`;
}

/** Leads to a part of the step that the reader has not seen. */
export interface Cue {
  label: string;
  follow: () => void;
}

/** Renders Next, or a cue in the same button, and, unless a log offers the same for every step, Replay. */
export function stepButtons(player: Player, isMainAction = true, cue?: Cue): TemplateResult {
  const nextLabel =
    player.phase.value === 'animating' ? undefined : player.step.value?.nextLabel?.();
  const isLast = player.atEnd.value && !player.step.value?.leave;
  const replay = html`<button class="box" data-action="replay" @click=${() => player.replay()}>
    ${icon('replay')} ${t('player.replay')}
  </button>`;
  return html`<button
      class=${isMainAction && !player.beats ? 'primary' : 'box'}
      data-action="next"
      ?data-cue=${cue !== undefined}
      aria-disabled=${isLast && !cue && player.phase.value !== 'animating'}
      @click=${cue?.follow ?? (() => player.next())}
    >
      ${cue?.label ?? nextLabel ?? t('player.next')} ${icon(cue ? 'chevron' : 'arrow')}
    </button>
    ${player.beats ? nothing : replay}`;
}

/** Opens or closes the controller, on a page where the reader chooses. */
export function controllerButton(
  isOpen: boolean,
  setOpen: (open: boolean) => void,
): TemplateResult {
  return html`<button class="box" data-action="controller" @click=${() => setOpen(!isOpen)}>
    ${t(isOpen ? 'player.closeController' : 'player.openController')}
  </button>`;
}

export function playButton(player: Player): TemplateResult {
  const playing = player.moving.value;
  return html`<button
    class=${player.beats ? 'primary' : 'box'}
    data-action="play"
    @click=${() => player.togglePlayback()}
  >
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
