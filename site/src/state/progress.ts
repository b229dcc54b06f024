// The reader's progress across lessons, stored in localStorage.

const prefix = 'controllerscope.';

/** The last step visited (`n` out of `of`) and the counts of right and wrong answers. */
export interface LessonPosition {
  n: number;
  of: number;
  right: number;
  wrong: number;
}

interface SavedPositions {
  last: string;
  at: Record<string, LessonPosition>;
}

/** Returns a stored object, or undefined if it is missing or corrupt, or storage is disabled. */
function read(key: string): Record<string, unknown> | undefined {
  try {
    const saved: unknown = JSON.parse(localStorage.getItem(prefix + key) ?? 'null');
    return typeof saved === 'object' && saved !== null
      ? (saved as Record<string, unknown>)
      : undefined;
  } catch {
    return undefined;
  }
}

function asCount(value: unknown): number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : 0;
}

export function savedPositions(): SavedPositions {
  const saved = read('places');
  const at: Record<string, LessonPosition> = {};
  for (const [id, position] of Object.entries(
    (saved?.at ?? {}) as Record<string, LessonPosition>,
  )) {
    if (typeof position === 'object' && position !== null) {
      at[id] = {
        n: asCount(position.n),
        of: asCount(position.of),
        right: asCount(position.right),
        wrong: asCount(position.wrong),
      };
    }
  }
  return { last: typeof saved?.last === 'string' ? saved.last : '', at };
}

export function savePosition(lesson: string, position: LessonPosition): void {
  const saved = savedPositions();
  try {
    localStorage.setItem(
      `${prefix}places`,
      JSON.stringify({ last: lesson, at: { ...saved.at, [lesson]: position } }),
    );
  } catch {
    // Without storage, the lesson restarts from the beginning.
  }
}

/** Counts a lesson's answered questions, excluding skipped ones. */
export function answeredCount(lesson: string): number {
  return Object.values(read(`answers.${lesson}`) ?? {}).filter(
    (answer) => typeof answer === 'string' && answer !== '',
  ).length;
}

export function hasPassed(lesson: string): boolean {
  return read('passed')?.[lesson] === true;
}

export function markPassed(lesson: string): void {
  try {
    localStorage.setItem(`${prefix}passed`, JSON.stringify({ ...read('passed'), [lesson]: true }));
  } catch {
    // Without storage, the lesson index shows no progress.
  }
}

const format = 'controllerscope/progress/1';

/** Serializes all saved data except the theme. */
export function exportProgress(): string {
  const saved: Record<string, string> = {};
  for (let i = 0; i < localStorage.length; i++) {
    const key = localStorage.key(i)!;
    if (key.startsWith(prefix) && key !== `${prefix}theme`) {
      saved[key.slice(prefix.length)] = localStorage.getItem(key)!;
    }
  }
  return JSON.stringify({ format, kept: saved });
}

/** Restores exported data. Returns false if the text is not a progress file. */
export function importProgress(text: string): boolean {
  try {
    const file = JSON.parse(text) as { format?: unknown; kept?: Record<string, unknown> };
    if (file.format !== format || typeof file.kept !== 'object') return false;
    for (const [key, value] of Object.entries(file.kept)) {
      if (typeof value === 'string') localStorage.setItem(prefix + key, value);
    }
    return true;
  } catch {
    return false;
  }
}
