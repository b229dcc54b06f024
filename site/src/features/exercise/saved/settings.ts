// Works out a student's class code and limit on attempts where their link has none. Their own come first.
// Only a student who has none goes on with those that the browser had last.

import type { Assignment } from '../catalog.ts';
import { practiceClass } from '../link.ts';
import {
  loadAttemptLimit,
  loadClassCode,
  loadOwnAttemptLimit,
  loadOwnClassCode,
  saveOwnAttemptLimit,
  saveOwnClassCode,
} from './assignments.ts';
import { savedIdentities } from './attempts.ts';
import { identityOf } from './corrections.ts';
import { sameName } from './values.ts';

/** Returns the name that a student's work is saved under, which a correction does not change. */
function ownerOf(target: Assignment, code: string, name: string): string {
  return identityOf({ assignment: target.id, class: code, name }).student;
}

/** Returns the class codes, in lowercase, under which a student has saved work on an assignment. */
export function codesWithWork(target: Assignment, name: string): string[] {
  return savedIdentities(target.exercises)
    .filter((saved) => sameName(saved.student, ownerOf(target, saved.class, name)))
    .filter((saved) => saved.class !== practiceClass)
    .map((saved) => saved.class);
}

/** Work that an earlier release saved has no code on record, but is itself saved under one. */
function codeOfWork(target: Assignment, name: string): string | undefined {
  const codes = codesWithWork(target, name);
  const last = loadClassCode(target);
  // The browser's code has the instructor's spelling.
  if (last !== undefined && codes.some((code) => sameName(code, last))) return last;
  // Where the course sets a code, work under another may be from an earlier term.
  if (target.class)
    return codes.some((code) => sameName(code, target.class)) ? target.class : undefined;
  return codes.find(Boolean) ?? codes[0];
}

function ownCode(target: Assignment, name: string): string | undefined {
  return loadOwnClassCode(target, name) ?? codeOfWork(target, name);
}

/** A student who goes on to another of the course's assignments is most likely still in the same class. */
export function savedClassCode(target: Assignment, name: string, course: Assignment[]): string {
  const others = target.class ? [] : course.filter((other) => !other.class);
  return (
    ownCode(target, name) ??
    others.map((other) => loadOwnClassCode(other, name)).findLast(Boolean) ??
    others.map((other) => codeOfWork(other, name)).findLast(Boolean) ??
    loadClassCode(target) ??
    others.map(loadClassCode).findLast(Boolean) ??
    target.class
  );
}

/** Returns the limit as it was saved, or undefined if there is none. */
export function savedAttemptLimit(
  target: Assignment,
  name: string,
  code: string,
): string | undefined {
  return (
    loadOwnAttemptLimit(target, code, ownerOf(target, code, name)) ?? loadAttemptLimit(target, code)
  );
}

/** Records what a student is working under. An undefined code means that they have yet to get one. */
export function saveSettings(
  target: Assignment,
  name: string,
  code: string | undefined,
  limit: number,
): void {
  if (code !== undefined) saveOwnClassCode(target, name, code);
  saveOwnAttemptLimit(target, code ?? '', ownerOf(target, code ?? '', name), limit);
}
