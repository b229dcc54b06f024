// The summary at the end of a lesson.

import { html, nothing } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { askedStep, currentLesson, outlineSteps, stepIndex } from '../../state/cursor.ts';
import type { Content } from '../../ui/template.ts';

/** Renders the summary on the last step, once its question is closed. */
export function recapCard(): Content {
  const lesson = currentLesson.value;
  const recap = lesson?.recap;
  if (
    !recap ||
    askedStep.value ||
    outlineSteps.value[stepIndex.value]?.id !== lesson.steps.at(-1)?.id
  ) {
    return nothing;
  }
  return html`<section class="recap" aria-label=${t('lesson.recap')}>
    <h3>${t('lesson.recap')}</h3>
    <ul>
      ${recap.points.map((point) => html`<li>${point}</li>`)}
    </ul>
    <dl>
      <dt>Kafka 3.9</dt>
      <dd>${recap.last}</dd>
      <dt>KRaft</dt>
      <dd>${recap.kraft}</dd>
    </dl>
  </section>`;
}
