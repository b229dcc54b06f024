// Groups the lines of a typed or pasted script into the commands that Undo takes back one at a time.

/** One or more script lines, and the line that advances the simulation after them, if any. */
export interface Command {
  script: string;
  followUp: string;
  /** Whether its `until idle` has been asked for, and so must wait even for retries. */
  isLiteral?: boolean;
}

export const untilIdle = 'until idle';
export const untilQuiet = 'until quiet';
/** The line with which the running clock advances the simulation. */
export const tick = 'play 1s';

function controlsTime(line: string): boolean {
  return /^(until|run|expect|never|clock|wait|play)\b/.test(line);
}

/**
 * With `autoRun`, each command plays out before the next. A script that has `until` lines of its own
 * may be setting up a race, so only its last command is played out.
 */
export function groupCommands(lines: string[], autoRun: boolean): Command[] {
  const selfPaced = lines.some((line) => /^(until|run)\b/.test(line));
  const commands: Command[] = [];
  for (let i = 0; i < lines.length; i++) {
    const script = lines[i]!;
    const written = !controlsTime(script) && lines[i + 1] === untilIdle;
    const implied = !controlsTime(script) && autoRun && (!selfPaced || i === lines.length - 1);
    const isLiteral = written || script === untilIdle;
    commands.push({ script, followUp: written || implied ? untilIdle : '', isLiteral });
    if (written) i++;
  }
  return commands;
}

/** Makes a script leave retries, which can take ten minutes, to a running clock. */
export function withoutRetries(script: string): string {
  return script.replace(/^until idle$/gm, untilQuiet);
}

/** Restores `until idle` in each `until quiet` line for which `wasIdle` holds. It asks about them in order. */
export function preferUntilIdle(script: string, wasIdle: () => boolean | undefined): string {
  return script.replace(/^until quiet$/gm, (line) => (wasIdle() ? untilIdle : line));
}

/** Returns the lines that are left after the first `count` commands of `groupCommands`. */
export function linesAfter(lines: string[], count: number): string[] {
  // Without `autoRun`, a command has a follow-up only if the script has a line for it.
  const done = groupCommands(lines, false).slice(0, count);
  return lines.slice(count + done.filter(({ followUp }) => followUp).length);
}

/** Reports whether text describes a whole run, instead of commands to add to the current one. */
export function isWholeRun(text: string): boolean {
  const hasDirective = /^\s*#@(seed|end-setup)\b/m.test(text);
  const isTrace = text.trimStart().startsWith('{'); // no script begins that way
  return isTrace || hasDirective || /^cluster(\s|$)/.test(firstCommand(text));
}

/**
 * Splits a whole run after its `cluster` line, if the rest only lists commands, as a setup does. They
 * have to play out one by one. A run that says when time passes, as an exported one does, is not split.
 */
export function splitSetup(text: string): { cluster: string; commands: string } | undefined {
  if (/^\s*(#@(seed|end-setup)|until|run|play)\b/m.test(text)) return undefined;
  const [first, lines] = [firstCommand(text), text.split('\n')];
  if (!/^cluster(\s|$)/.test(first) || first.endsWith('\\')) return undefined;
  const end = lines.findIndex((line) => line.trim() === first) + 1;
  // The blank lines keep the line numbers in an error right.
  const commands = '\n'.repeat(end) + lines.slice(end).join('\n');
  return firstCommand(commands) ? { cluster: lines.slice(0, end).join('\n'), commands } : undefined;
}

/** Returns the first line that is neither blank nor a comment. */
export function firstCommand(text: string): string {
  const lines = text.split('\n').map((line) => line.trim());
  return lines.find((line) => line !== '' && !line.startsWith('#')) ?? '';
}

/** Removes the line and column from the simulator's error, for a command that is not in a file. */
export function withoutPosition(error: string): string {
  return error.replace(/^script:[\d:]+ /, '');
}

/** Adds a second of the running clock to a script, in its last line if that is the clock's too. */
export function withTick(script: string): string {
  const [line, seconds] = /(?<=^|\n)play (\d+)s$/.exec(script) ?? [];
  if (line) return `${script.slice(0, -line.length)}play ${Number(seconds) + 1}s`;
  return `${script}\n${tick}`.trim();
}

/** Reports whether a line starts with whole words: "hold 1" starts "hold 1.api" but not "hold 10". */
export function startsWithWords(line: string, words: string): boolean {
  return line === words || line.startsWith(`${words} `) || line.startsWith(`${words}.`);
}
