// Splits typed, pasted or saved script text into the commands that Undo takes back one at a time.

/** One or more script lines, and the line that advances the simulation after them, if any. */
export interface Command {
  script: string;
  followUp: string;
}

export const untilIdle = 'until idle';
/** The line with which the running clock advances the simulation. */
export const tick = 'play 1s';

/** Matches the commands that have shell syntax, which are the only ones that can span lines. */
const shellCommand =
  /kafka-(topics|configs|leader-election|reassign)|zookeeper-shell|zkCli|(^|[$#%>] ?|sudo )(cat|tee|echo)\b|[\\^`]$/;
/** Matches a command of the ZooKeeper shell, which may be pasted along with its output. */
const zkCommand =
  /zookeeper-shell|zkCli|^\[(zk|zkshell): |^(ls2?|get|stat|set|create|delete|deleteall|rmr|sync)\s/;
/** Matches a line of that output. The engine checks it (core/scenario/script/transcript.go). */
const zkOutput =
  /^([A-Z][a-z]+ |JLine |WATCHER::|WatchedEvent |Keeper|org\.|version No |\w+ = |[\d{']|\[[^\]]*\](cZxid|$)|(null|\/\S*)$)/;
/** Matches through the first line break that is neither quoted nor escaped. */
const shellLine = /^(?:[\\^`][^\S\n]*\n|\\.|[ \t]#.*|'[^']*'|"(?:\\[\s\S]|[^"\\])*"|.)*/;
const heredocStart = /(?:^|[^<])<<-?\s*['"\\]?([^\s'"<>|;&]+)/;

/** Returns the length of a heredoc's body and delimiter. */
function heredocLength(text: string, delimiter: string): number {
  for (const line of text.matchAll(/^[> \t]*(.*)$/gm)) {
    if (line[1]!.trim() === delimiter) return line.index + line[0].length;
  }
  return text.length;
}

/** Returns the length of the JSON object that text starts with. */
function objectLength(text: string): number {
  let depth = 0;
  for (const token of text.matchAll(/"(?:\\.|[^"\\])*"|[{}]/g)) {
    if (token[0] === '{') depth++;
    if (token[0] === '}' && --depth === 0) return token.index + 1;
  }
  return text.length;
}

/** Finds where the first command ends. The engine parses it (core/scenario/script/shell.go). */
function commandLength(text: string): number {
  const first = text.split('\n', 1)[0]!;
  if (first.startsWith('#') || !shellCommand.test(first.trim())) return first.length;
  const line = shellLine.exec(text)![0];
  const rest = text.slice(line.length);
  const delimiter = heredocStart.exec(line)?.[1];
  if (delimiter) return line.length + heredocLength(rest, delimiter);
  return line.length + (/\bcat\s/.test(line) && /^\s*\{/.test(rest) ? objectLength(rest) : 0);
}

/** Returns the length of the ZooKeeper shell's output that text starts with. */
function outputLength(text: string): number {
  let length = 0;
  for (const line of text.matchAll(/\S.*/g)) {
    const end = line.index + line[0].length;
    const isData = /^(?!run$)\w+$/.test(line[0]) && /^\s*(cZxid|\[zk)/.test(text.slice(end));
    if (/^\[zk(shell)?: /.test(line[0]) || !(isData || zkOutput.test(line[0].trim()))) break;
    length = end;
  }
  return length;
}

/** Returns the commands of a script. A shell command keeps its continuation lines and heredoc. */
export function scriptLines(text: string): string[] {
  const lines: string[] = [];
  let rest = text.replace(/\r\n?/g, '\n').trim();
  while (rest !== '') {
    let length = commandLength(rest);
    if (!rest.startsWith('#') && zkCommand.test(rest.slice(0, length)))
      length += outputLength(rest.slice(length));
    if (!rest.startsWith('#')) lines.push(rest.slice(0, length).trim());
    rest = rest.slice(length).trimStart();
  }
  return lines;
}

function controlsTime(line: string): boolean {
  return /^(until|run|expect|never|clock|wait|play)\b/.test(line);
}

/**
 * With `autoRun`, each command plays out before the next. A script that has `until` lines of its own
 * may be setting up a race, so only its last command is played out.
 */
export function parseCommands(text: string, autoRun: boolean): Command[] {
  const lines = scriptLines(text);
  const selfPaced = lines.some((line) => /^(until|run)\b/.test(line));
  const commands: Command[] = [];
  for (let i = 0; i < lines.length; i++) {
    const script = lines[i]!;
    const written = !controlsTime(script) && lines[i + 1] === untilIdle;
    const implied = !controlsTime(script) && autoRun && (!selfPaced || i === lines.length - 1);
    commands.push({ script, followUp: written || implied ? untilIdle : '' });
    if (written) i++;
  }
  return commands;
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
