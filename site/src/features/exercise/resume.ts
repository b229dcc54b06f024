// Loads a submission file, so that a student can continue on another computer.

import { html, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { errorMessage, notice } from '../../state/notice.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import { filePicker } from '../../ui/file-input.ts';
import { enqueue } from '../sandbox/session.ts';
import { entries } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { studentName } from './state.ts';
import * as storage from './storage.ts';

/** An attempt from the file, and where it goes in this browser. */
interface Merge {
  variant: storage.Variant;
  part: string;
  index: number;
  work: engine.PartWork;
  replacesWork: boolean;
}

/** Answers that were checked here are final, so an older file cannot bring an attempt back. */
function combine(saved: engine.PartWork, loaded: engine.PartWork): engine.PartWork {
  const unchecked = loaded.checked ? loaded.answers : { ...saved.answers, ...loaded.answers };
  return {
    ...loaded,
    checked: saved.checked || loaded.checked,
    answers: saved.checked ? saved.answers : unchecked,
    commands: loaded.commands.length > 0 ? loaded.commands : saved.commands,
    code: loaded.code || saved.code,
  };
}

function replaces(saved: engine.PartWork, work: engine.PartWork): boolean {
  return (
    saved.commands.some((command, i) => work.commands[i] !== command) ||
    Object.entries(saved.answers).some(([id, answer]) => work.answers[id] !== answer) ||
    (saved.code !== '' && saved.code !== work.code)
  );
}

function mergePart(
  variant: storage.Variant,
  part: string,
  attempts: Partial<engine.PartWork>[],
): Merge[] {
  const saved = storage.loadParts(variant)[part] ?? [];
  let end = saved.length;
  return attempts.map((fields) => {
    const loaded = { ...storage.emptyWork, ...fields };
    const index = saved.findIndex(({ hash, draw }) => hash === loaded.hash && draw === loaded.draw);
    if (index < 0) return { variant, part, index: end++, work: loaded, replacesWork: false };
    const work = combine(saved[index]!, loaded);
    return { variant, part, index, work, replacesWork: replaces(saved[index]!, work) };
  });
}

async function read(file: File, target: Assignment): Promise<engine.Submission> {
  const submission = await engine.readSubmission(await file.text()).catch((error: unknown) => {
    throw new Error(t('exercise.loadInvalid', { file: file.name, reason: errorMessage(error) }));
  });
  if (!submission) throw new Error(t('exercise.loadOldFormat', { file: file.name }));
  if (submission.assignment !== target.id) {
    throw new Error(t('exercise.loadOther', { file: file.name, id: submission.assignment }));
  }
  return submission;
}

async function load(file: File, target: Assignment): Promise<void> {
  const submission = await read(file, target);
  const identity = {
    student: submission.originalName ?? submission.student,
    class: submission.class,
  };
  const plan = (): Merge[] =>
    entries.flatMap((entry) =>
      Object.entries(submission.work?.[entry.exercise.id]?.parts ?? {}).flatMap(
        ([part, attempts]) => mergePart({ entry, identity }, part, attempts ?? []),
      ),
    );
  const conflicts = plan().filter(({ replacesWork }) => replacesWork);
  const titles = [...new Set(conflicts.map(({ variant }) => variant.entry.title))].join(' / ');
  const question = html`<p>${t('exercise.loadConflict', { titles })}</p>`;
  if (titles && !(await confirmDialog(t('exercise.load'), question, t('exercise.loadAnyway')))) {
    return;
  }
  // Another tab may have saved work while the dialog was open.
  for (const { variant, part, index, work } of plan()) {
    storage.saveAttempt(variant, part, index, work);
  }
  storage.saveOriginalName(target, submission.class, submission.student, identity.student);
  storage.saveStudent(submission.student);
  studentName.value = submission.student;
  notice.value = t('exercise.loaded', { file: file.name });
}

export function loadButton(target: Assignment): TemplateResult {
  return filePicker(t('exercise.load'), (file) => enqueue(() => load(file, target)));
}
