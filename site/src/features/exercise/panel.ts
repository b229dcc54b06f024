// The exercise panel: the task, its criteria, answer fields, hints and the submission.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { live } from 'lit-html/directives/live.js';
import { downloadText } from '../../lib/download.ts';
import { t, tDynamic } from '../../lib/i18n.ts';
import { cursor } from '../../state/cursor.ts';
import { goToEvent } from '../../state/navigation.ts';
import { notice } from '../../state/notice.ts';
import { icon } from '../../ui/icons.ts';
import { type Content, classNames, inputValue } from '../../ui/template.ts';
import { commandRunning } from '../sandbox/history.ts';
import type { Criterion, ExerciseEntry, ExercisePart, PartText } from './catalog.ts';
import {
  acceptsCommands,
  checkPart,
  checkResult,
  commandsUsed,
  currentExercise,
  currentPart,
  currentSubmission,
  discardUnrestored,
  exerciseAnswers,
  exerciseView,
  hintsShown,
  openPart,
  partID,
  saveAnswer,
  submitExercise,
  variant,
  withVariant,
} from './state.ts';
import type * as storage from './storage.ts';
import { saveFailed } from './storage.ts';

/** Returns a question's options in the order that was generated for this student. */
function optionsOf(criterion: Criterion, key: string): NonNullable<Criterion['choices']> {
  return (variant.value?.options[key] ?? []).flatMap(
    (id) => criterion.choices?.find((option) => option.id === id) ?? [],
  );
}

function resultOf(
  criterion: Criterion,
): { points: number; maxPoints: number; step: number } | undefined {
  return checkResult.value?.report.results.find(
    (result) => result.part === partID.value && result.criterion === criterion.id,
  );
}

function answerField(criterion: Criterion, text: PartText): TemplateResult {
  const key = `${partID.value}.${criterion.id}`;
  const { attempt } = exerciseView.value!;
  const given = exerciseAnswers.value[key] ?? '';
  if (criterion.choices) {
    return html`<fieldset>
      <legend>${withVariant(text.criteria[criterion.id]!.ask)}</legend>
      ${optionsOf(criterion, key).map((option) =>
        optionInput(criterion, text, key, attempt, given, option),
      )}
    </fieldset>`;
  }
  return html`<label class="form-field"
    >${withVariant(text.criteria[criterion.id]!.ask)}<span
      ><input
        autocomplete="off"
        spellcheck="false"
        .value=${live(given)}
        @input=${(e: Event) => saveAnswer(attempt, key, inputValue(e))}
      />
      ${useCurrentEventButton(criterion, key, attempt)}</span
    ></label
  >`;
}

function optionInput(
  criterion: Criterion,
  text: PartText,
  key: string,
  attempt: storage.Attempt,
  given: string,
  option: { id: string },
): TemplateResult {
  return html`<label class="choice"
    ><input
      type="radio"
      name=${key}
      value=${option.id}
      .checked=${live(given === option.id)}
      @change=${() => saveAnswer(attempt, key, option.id)}
    />
    ${withVariant(text.choices?.[`${criterion.id}.${option.id}`] ?? option.id)}</label
  >`;
}

function useCurrentEventButton(
  criterion: Criterion,
  key: string,
  attempt: storage.Attempt,
): Content {
  if (criterion.mark === undefined) return nothing;
  return html`<button class="box" @click=${() => saveAnswer(attempt, key, String(cursor.value))}>
    ${t('exercise.useCurrentEvent', { n: cursor.value })}
  </button>`;
}

function criterionItem(criterion: Criterion, text: PartText): TemplateResult {
  const result = resultOf(criterion);
  const met = result !== undefined && result.points === result.maxPoints;
  const missed = result !== undefined && !met;
  const wording = text.criteria[criterion.id]!;
  const body = acceptsCommands()
    ? html`<p>${icon(met ? 'check' : 'question')} ${withVariant(wording.ask)}</p>`
    : answerField(criterion, text);
  const points = t('exercise.points', { n: result?.points ?? 0, m: criterion.points });
  return html`<li class=${classNames({ good: met, bad: missed })}>
    ${body}
    <small>${points}${missed ? missedFeedback(wording.missed, result.step) : nothing}</small>
  </li>`;
}

/** Explains a missed criterion. In a part solved by commands, it links to the offending event. */
function missedFeedback(explanation: string, eventIndex: number): Content {
  if (!acceptsCommands()) return html` · ${withVariant(explanation)}`;
  if (eventIndex < 0) return nothing;
  return html` · ${withVariant(explanation)}
    <button class="link" @click=${() => goToEvent(eventIndex)}>
      ${t('exercise.event', { n: eventIndex })}
    </button>`;
}

function graderNotes(): Content {
  const notes = checkResult.value?.report.notes ?? [];
  return notes.length
    ? html`<ul class="grader-notes">
        ${notes.map(
          (note) =>
            html`<li class="error">
              ${tDynamic(`exercise.note.${note.key}`, { text: note.text })}
            </li>`,
        )}
      </ul>`
    : nothing;
}

function submissionView(): Content {
  const submission = currentSubmission.value;
  if (!submission) return nothing;
  return html`<section class="submission">
    <h3>
      ${t('exercise.submitted', { n: submission.report.points, m: submission.report.maxPoints })}
    </h3>
    <p class="hint">${t('exercise.submissionContents')}</p>
    <textarea readonly rows="4" aria-label=${t('exercise.submissionText')}>
${submission.line}</textarea>
    <p class="button-row">
      <button
        class="box"
        @click=${() =>
          void navigator.clipboard?.writeText(submission.line).then(() => {
            notice.value = t('exercise.copied');
          })}
      >
        ${t('exercise.copyLine')}</button
      ><button
        class="box"
        @click=${() =>
          downloadText(`${currentExercise.value!.exercise.id}.kcl.json`, `${submission.file}\n`)}
      >
        ${t('exercise.saveFile')}
      </button>
    </p>
  </section>`;
}

/** Shows whose work this is, and any problem with saving or restoring it. */
function saveStatus(): TemplateResult {
  const {
    attempt: { name, classWord },
    savedScript,
    restoreError,
  } = exerciseView.value!;
  return html`<p class="hint">
      ${t(classWord ? 'exercise.student' : 'exercise.studentNoClass', { name, classWord })}
    </p>
    ${
      saveFailed.value
        ? html`<p class="error" role="alert">${t('exercise.saveFailed')}</p>`
        : nothing
    }
    ${restoreWarning(savedScript, restoreError)}`;
}

function restoreWarning(savedScript: string, restoreError: string | undefined): Content {
  if (restoreError === undefined) return nothing;
  return html`<div class="restore-error" role="alert">
    <p>${t('exercise.restoreFailed')}</p>
    <pre>${savedScript}</pre>
    <p class="error">${restoreError}</p>
    <p class="button-row">
      <button class="box" @click=${() => void openPart(partID.value)}>
        ${t('exercise.retryRestore')}
      </button>
      <button class="box" @click=${discardUnrestored}>${t('exercise.discardUnrestored')}</button>
    </p>
  </div>`;
}

export function exercisePanel(): TemplateResult {
  const entry = currentExercise.value!;
  const part = currentPart.value!;
  const text = entry.text.parts[part.id]!;
  const busy = commandRunning.value;
  return html`<div class="goal">
    <h2>${entry.exercise.id} · ${entry.text.title}</h2>
    ${saveStatus()}
    <p>${withVariant(entry.text.goal)}</p>
    <div class="tabs" role="tablist" aria-label=${t('exercise.parts')}>
      ${entry.exercise.parts.map((target) => partTab(entry, part, target))}
    </div>
    <p class="task">${withVariant(text.task)}</p>
    ${part.script && part.kind === 'value' ? html`<pre>${withVariant(part.script)}</pre>` : nothing}
    ${commandBudget(part)}
    <ol class="criteria">
      ${keyed(
        part,
        part.criteria.map((criterion) => criterionItem(criterion, text)),
      )}
    </ol>
    ${graderNotes()}
    <p class="button-row">
      <button class="primary" ?disabled=${busy} @click=${() => void checkPart()}>
        ${t('exercise.check')}
      </button>
      ${hintButton(text)}
      <button class="box" ?disabled=${busy} @click=${() => void submitExercise()}>
        ${t('exercise.submit')}
      </button>
    </p>
    <ol class="hints">
      ${(text.hints ?? [])
        .slice(0, hintsShown.value)
        .map((hintText) => html`<li>${withVariant(hintText)}</li>`)}
    </ol>
    ${submissionView()}
  </div>`;
}

function partTab(entry: ExerciseEntry, selected: ExercisePart, part: ExercisePart): TemplateResult {
  return html`<button
    role="tab"
    aria-selected=${part.id === selected.id}
    @click=${() => void openPart(part.id)}
  >
    ${withVariant(entry.text.parts[part.id]!.title)}
  </button>`;
}

function commandBudget(part: ExercisePart): Content {
  if (part.kind !== 'drive') return nothing;
  return html`<p
    class="command-budget ${classNames({
      error: commandsUsed.value > (variant.value?.maxCommands ?? 0),
    })}"
    role="status"
  >
    ${t('exercise.used', { n: commandsUsed.value, m: variant.value?.maxCommands ?? 0 })}
  </p>`;
}

function hintButton(text: PartText): Content {
  if ((text.hints?.length ?? 0) <= hintsShown.value) return nothing;
  return html`<button
    class="box"
    @click=${() => {
      hintsShown.value++;
    }}
  >
    ${t('exercise.hint', { n: hintsShown.value + 1, m: text.hints!.length })}
  </button>`;
}
