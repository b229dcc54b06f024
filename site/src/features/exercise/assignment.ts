// The open assignment, and the class code and limit on attempts of the student who is working on it. The
// code selects their variants and saved work. An instructor's link sets both, and the site's own links do not.

import { computed, signal } from '@preact/signals-core';
import type { Identity } from '../../engine/client.ts';
import { linkedFragment, withoutTrailingPunctuation } from '../../lib/link-text.ts';
import {
  type Assignment,
  assignments,
  type Entry,
  entriesOf,
  maxAttempts,
  practiceEntries,
} from './catalog.ts';
import { idParameter } from './link.ts';
import { hasShownFullMarks, type Terms } from './rules/scoring.ts';
import {
  exercisesSeen,
  loadAsksForID,
  loadAttemptLimit,
  loadClassCode,
  loadOwnClassCode,
  rememberExercises,
  saveAsksForID,
  saveAttemptLimit,
  saveClassCode,
} from './saved/assignments.ts';
import { hasStartedUnder, loadRecord } from './saved/attempts.ts';
import { type Correction, claimsOn, identityOf } from './saved/corrections.ts';
import {
  codesWithWork,
  savedAttemptLimit,
  savedClassCode,
  saveSettings,
} from './saved/settings.ts';
import {
  fieldsOf,
  hasEntered,
  likelyName,
  ownSpellings,
  resumeOwnWork,
  studentName,
  workingName,
  workWithoutID,
} from './saved/student.ts';
import { isTooLong, type NameAndID, normalizeID, splitID } from './saved/student-id.ts';
import { nameTag, sameName } from './saved/values.ts';

/** Returns the assignments that the student has joined, with a class code or a name, or has worked on. */
export function startedAssignments(): Assignment[] {
  const name = likelyName();
  // Work that may be theirs leads to the question about it.
  const work = workWithoutID(name);
  const names = work && work.isOwn !== false ? [work.withID, work.name] : [name];
  const joined = assignments.filter(
    (other) =>
      (loadOwnClassCode(other, name) ?? loadClassCode(other)) !== undefined || hasEntered(other.id),
  );
  const workedOn = assignments.filter((other) =>
    names.some((own) => codesWithWork(other, own).length > 0),
  );
  // Assignments can share an exercise, so work on it also counts for those that were never opened.
  const opened = workedOn.filter(({ id }) => exercisesSeen(id).length > 0);
  return [...new Set([...joined, ...opened, ...workedOn])];
}

export function startedAssignmentWith(exercise: string): Assignment | undefined {
  return startedAssignments().find(({ exercises }) => exercises.includes(exercise));
}

/** Reports whether a part is in an assignment that the student has started, and is not yet solved there. */
export function isOpenHomework(entry: Entry, part: string): boolean {
  const isSolvedIn = (target: Assignment, name: string): boolean => {
    const identity = identityOf({
      assignment: target.id,
      class: savedClassCode(target, name, assignments),
      name,
    });
    return hasShownFullMarks(loadRecord({ entry, identity }, part));
  };
  return startedAssignments()
    .filter(({ exercises }) => exercises.includes(entry.exercise.id))
    .some((target) => !ownSpellings(likelyName()).some((name) => isSolvedIn(target, name)));
}

export function assignmentLink({ id }: Assignment, code?: string): string {
  const query = new URLSearchParams({ assignment: id });
  if (code !== undefined) query.set('class', code);
  if (code !== undefined && asksForID) query.set(idParameter, '1');
  return `?${query}`;
}

const query = new URLSearchParams(location.search);

/** A lesson cannot know whether its exercise is homework, so it links to ?resume#EXERCISE. */
export const requestedAssignment = query.has('resume')
  ? startedAssignmentWith(linkedFragment())?.id
  : withoutTrailingPunctuation(query.get('assignment') ?? '');

/** Undefined in practice. */
export const assignment = assignments.find(({ id }) => id === requestedAssignment);

/**
 * The page adds what a link leaves out to the URL, so that a bookmark leads to the same work. Those values
 * are one student's, whose tag is in `classFor` or `attemptsFor`, and do not apply to the next one.
 */
type Setting = 'class' | 'attempts';

/** Returns a value that the link sets for everyone. */
function linked(setting: Setting): string | undefined {
  return query.has(`${setting}For`) ? undefined : (query.get(setting) ?? undefined);
}

/** The URL's current query. Its code stays in effect when the student uses another in a different tab. */
const address = signal(query);

function addedFor(name: string, setting: Setting): string | undefined {
  const { value } = address;
  return value.get(`${setting}For`) === nameTag(name)
    ? (value.get(setting) ?? undefined)
    : undefined;
}

function parseLimit(text: string | null | undefined): number | undefined {
  const limit = Number(withoutTrailingPunctuation(text ?? ''));
  return Number.isInteger(limit) && limit >= 1 && limit <= maxAttempts ? limit : undefined;
}

const linkedCode = linked('class');
const linkedLimit = parseLimit(linked('attempts'));

/** A link with a class code is an instructor's, so it decides. The site's own links go on as the last one did. */
function linkAsksForID(target: Assignment): boolean {
  const value = query.get(idParameter);
  if (value !== null) return withoutTrailingPunctuation(value) === '1';
  return linkedCode === undefined && loadAsksForID(target);
}

/** Whether the page asks for a student ID as well as a name. */
export const asksForID = !!assignment && linkAsksForID(assignment);

function classCodeOf(target: Assignment, name: string): string {
  return linkedCode ?? addedFor(name, 'class') ?? savedClassCode(target, name, assignments);
}

export const classCode = computed(() => (assignment ? classCodeOf(assignment, studentName()) : ''));

/** The number of attempts at each part with questions. The grader applies the instructor's own. */
export const attemptLimit = computed(() => {
  if (!assignment) return Infinity;
  const name = studentName();
  return (
    linkedLimit ??
    parseLimit(savedAttemptLimit(assignment, name, classCode.value)) ??
    parseLimit(addedFor(name, 'attempts')) ??
    assignment.attempts
  );
});

/** Whether an exercise leads to the next lesson, instead of the assignment's next exercise. */
export const followsRoute = !assignment || query.has('resume');

/** Whether the student may see results. */
export const checking = assignment?.checking ?? true;

export const terms: Terms = {
  isAssignment: assignment !== undefined,
  checking,
  get attemptLimit() {
    return attemptLimit.value;
  },
};

/** The exercises that the instructor has removed from the assignment or renamed. */
export const formerExercises = assignment
  ? exercisesSeen(assignment.id).filter((id) => !assignment.exercises.includes(id))
  : [];

/** Returns whose variants and work a name leads to in the open assignment. */
export function identityFor(name: string): Identity {
  return identityOf({ assignment: assignment!.id, class: classCode.value, name });
}

/** Returns the name and the student ID in a text. It has no ID unless the page has asked for one. */
export function nameAndID(text: string): NameAndID {
  return fieldsOf(text) ?? (asksForID ? splitID(text) : { name: text, id: '' });
}

/** Reports whether a name leads to work in the open assignment, with the class code that it would have. */
export function hasStarted(name: string): boolean {
  const { id, exercises } = assignment!;
  return hasStartedUnder(
    identityOf({ assignment: id, class: classCodeOf(assignment!, name), name }),
    exercises,
  );
}

/** Work that was started under an earlier link stays under its name, which selects its variants. */
export function needsID(name: string): boolean {
  return asksForID && !hasStarted(name);
}

/** Reports whether a student has yet to give their ID before they can start. */
export function lacksID(name: string): boolean {
  return normalizeID(nameAndID(name).id) === '' && needsID(name);
}

/** Returns the corrections that keep a name from being used in the open assignment. */
export function claimsFor(name: string): Correction[] {
  return claimsOn({ assignment: assignment!.id, class: classCode.value, name });
}

/** Reports whether a student has yet to say whose work is under their name alone, and that decides what opens here. */
export function mustSayWhoseWork(name: string): boolean {
  const work = workWithoutID(name);
  return !!work && work.isOwn === undefined && hasStarted(work.name) && !hasStarted(work.withID);
}

/** Reports whether the open assignment's work may be shown and saved under a name. */
export function mayWorkAs(name: string): boolean {
  const isSettled = !mustSayWhoseWork(name) && sameName(workingName(name, hasStarted), name);
  return isSettled && claimsFor(name).length === 0 && !lacksID(name) && !isTooLong(name);
}

export const entries = assignment ? entriesOf(assignment) : practiceEntries;

/** Sets the query's parameters, and deletes those that are undefined. */
function updateAddress(values: Record<string, string | undefined>): void {
  const url = new URL(location.href);
  for (const [name, value] of Object.entries(values)) {
    if (value === undefined) url.searchParams.delete(name);
    else url.searchParams.set(name, value);
  }
  if (url.href !== location.href) history.replaceState(null, '', url);
  address.value = url.searchParams;
}

/** Reports whether Back or Forward has led to an address from before the student's values were added or changed. */
export function hasOtherQuery(): boolean {
  return String(new URLSearchParams(location.search)) !== String(address.value);
}

function addToAddress(setting: Setting, name: string, value: string | undefined): void {
  const tag = value === undefined ? undefined : nameTag(name);
  updateAddress({ [setting]: value, [`${setting}For`]: tag });
}

/** Having no code is remembered only if the link asked for it, with an empty "class". */
function chosenCode(): string | undefined {
  return classCode.value || linkedCode;
}

/** Remembers the assignment, and the link's code and limit for a student who has none of their own. */
export function keepAssignment(): void {
  updateAddress({ resume: undefined, ...(assignment && { assignment: assignment.id }) });
  if (!assignment) return;
  rememberExercises(assignment);
  resumeOwnWork(hasStarted);
  if (asksForID !== loadAsksForID(assignment)) saveAsksForID(assignment, asksForID);
  if (asksForID) updateAddress({ [idParameter]: '1' });
  // On another computer, a student's bookmark is all that there is to go by.
  const bookmarked = loadClassCode(assignment) === undefined ? query.get('class') : undefined;
  const code = bookmarked ?? chosenCode();
  if (code !== undefined) saveClassCode(assignment, code);
  if (linkedLimit) saveAttemptLimit(assignment, classCode.value, linkedLimit);
  const [addedLimit, itsCode] = [parseLimit(query.get('attempts')), query.get('class') ?? ''];
  if (!linkedLimit && addedLimit && !loadAttemptLimit(assignment, itsCode))
    saveAttemptLimit(assignment, itsCode, addedLimit);
}

/** Adds the student's code and limit to the address, as far as the link leaves them out. */
export function completeAddress(): void {
  const name = studentName();
  if (!assignment || !name) return;
  const [code, limit] = [chosenCode(), attemptLimit.value];
  // If the student corrects their name, the new one has no code of its own yet.
  if (code !== undefined) saveClassCode(assignment, code);
  if (linkedCode === undefined) addToAddress('class', name, code);
  if (!linkedLimit)
    addToAddress('attempts', name, limit === assignment.attempts ? undefined : String(limit));
}

/**
 * Resumes the student's own work, and makes the code and the limit in effect theirs. Call it once they have given
 * their name or gone on to their work. Opening a link is not enough, because a classmate may have pasted it into their tab.
 */
export function keepSettings(): void {
  if (assignment) resumeOwnWork(hasStarted);
  const name = studentName();
  if (assignment && name) saveSettings(assignment, name, chosenCode(), attemptLimit.value);
  completeAddress();
}

/** Goes on with a loaded file's code and limit, as far as the link does not set them. */
export function adoptSettings(target: Assignment, code: string, limit: number): void {
  const name = studentName();
  saveSettings(target, name, code, limit);
  if (linkedCode === undefined) addToAddress('class', name, code);
  keepSettings();
}
