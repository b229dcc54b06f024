// The link that gives students an assignment, and the command that grades their work on it.

/** Takes the place of a class code in practice. */
export const practiceClass = 'practice';

/** With the value 1, this parameter of a link makes the page ask for a student ID as well as a name. */
export const idParameter = 'studentId';

export interface AssignmentSettings {
  id: string;
  classCode: string;
  language: string;
  asksForID: boolean;
  /** Undefined if the assignment has checking turned off. */
  attempts?: number;
}

/**
 * Returns the link, relative to the language's home page. It always has a class code, even an empty
 * one, and the number of attempts, because the page would otherwise continue with those of a link
 * that the student has used before.
 */
export function studentLink(settings: AssignmentSettings): string {
  const query = new URLSearchParams({ assignment: settings.id, class: settings.classCode });
  if (settings.attempts) query.set('attempts', String(settings.attempts));
  if (settings.asksForID) query.set(idParameter, '1');
  return `exercises/?${query}`;
}

/** Quotes an argument for a POSIX shell. */
function quote(argument: string): string {
  return /^[\w.-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", `'\\''`)}'`;
}

/** `course` is the folder of an instructor's own course. */
export function gradeCommand(settings: AssignmentSettings, course?: string): string {
  const words = ['controllerscope', 'grade', 'submissions'];
  if (course) words.push('--course', course);
  words.push('--assignment', settings.id, '--class', settings.classCode);
  if (settings.attempts) words.push('--attempts', String(settings.attempts));
  if (settings.language !== 'en') words.push('--lang', settings.language);
  words.push('--roster', 'roster.csv', '-o', 'grades');
  return words.map(quote).join(' ');
}
