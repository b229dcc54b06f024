// The faults that follow the student's commands. They hide no answer, so watching them is free.

import { html, nothing } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import type { Content } from '../../ui/template.ts';
import { setRevealed } from './playback.ts';
import type { View } from './state.ts';

export function faultControls({ screen, revealed }: View): Content {
  if (!screen.hasFaults) return nothing;
  const problem = html`<p class="result mistake" role="alert">${screen.faultProblem}</p>`;
  return html`<div class="exercise-faults">
    <p class="hint">${t('exercise.faults.help')}</p>
    ${screen.faultProblem ? problem : nothing}
    <button class="box" data-action="watch" @click=${() => setRevealed(!revealed)}>
      ${t(revealed ? 'exercise.faults.back' : 'exercise.faults.watch')}
    </button>
  </div>`;
}
