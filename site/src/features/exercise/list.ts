// The list of exercises, with the form that identifies the student.

import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { loadFailure, loadingStatus } from '../../ui/engine-status.ts';
import { type Content, inputValue } from '../../ui/template.ts';
import { type ExerciseEntry, exercises } from './catalog.ts';
import { classWordInput, studentName } from './state.ts';

export function exerciseList(): TemplateResult {
  const ready = engine.status.value.phase === 'ready';
  const hasName = studentName.value.trim() !== '';
  const field = (label: string, value: string, set: (text: string) => void): TemplateResult =>
    html`<label class="form-field"
      >${label}<input autocomplete="off" .value=${value} @input=${(e: Event) => set(inputValue(e))}
    /></label>`;
  return html`<main class="start-screen" id="stage" tabindex="-1">
    <h1 id="headline">${t('exercise.title')}</h1>
    <p>${t('exercise.lead')}</p>
    ${engineStatus(ready)}
    <form class="student-form" @submit=${(e: Event) => e.preventDefault()}>
      ${field(t('exercise.name'), studentName.value, (text) => {
        studentName.value = text;
      })}${field(t('exercise.class'), classWordInput.value, (text) => {
        classWordInput.value = text;
      })}
    </form>
    <p class="hint">${t('exercise.nameHint')}</p>
    <ul class="presets">
      ${exercises().map((entry) => exerciseCard(ready, hasName, entry))}
    </ul>
    <p class="hint">${t('exercise.disclaimer')}</p>
  </main>`;
}

function engineStatus(ready: boolean): Content {
  if (engine.status.value.phase === 'failed') {
    return loadFailure(
      t('exercise.engineFailed', { why: engine.status.value.reason }),
      engine.status.value.reason,
    );
  }
  if (ready) return nothing;
  return loadingStatus(t('exercise.engineLoading'));
}

function exerciseCard(ready: boolean, hasName: boolean, entry: ExerciseEntry): TemplateResult {
  const kinds = new Set(entry.exercise.parts.map((part) => t(`exercise.kind.${part.kind}`)));
  return html`<li>
    <button
      class="card"
      data-id=${entry.exercise.id}
      ?disabled=${!ready || !hasName}
      @click=${() => {
        location.hash = entry.exercise.id;
      }}
    >
      <b>${entry.exercise.id} · ${entry.text.title}</b
      ><span
        >${entry.lessonTitle} · ${[...kinds].join(' + ')} ·
        ${t('exercise.totalPoints', { n: entry.points })}</span
      >
    </button>
  </li>`;
}
