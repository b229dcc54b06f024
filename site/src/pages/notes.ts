// Entry point of the speaker notes window. It follows the tab that opened it (?tab=ID) and forwards keys to it.

import { initStaticPage } from '../app/static-page.ts';
import { isForShortcut } from '../features/keyboard/key-owner.ts';
import { connectNotes, type PresenterStatus } from '../features/presenter/channel.ts';
import { parseJSONObject } from '../lib/json.ts';
import * as storage from '../lib/storage.ts';

interface Notes {
  instructions: string[];
}

const root = document.querySelector<HTMLElement>('.speaker')!;
const labels = root.dataset as Record<string, string>;
const notes = JSON.parse(labels.notes!) as Record<string, Notes>;
const element = (selector: string): HTMLElement => root.querySelector<HTMLElement>(selector)!;
const waitingText = element('.lesson-position').textContent;
const remote = connectNotes(new URLSearchParams(location.search).get('tab') ?? '', showStatus);

function fillList(into: HTMLElement, items: string[]): void {
  into.replaceChildren(
    ...items.map((text) => {
      const li = document.createElement('li');
      li.textContent = text;
      return li;
    }),
  );
}

/** Forwarded so that a presentation remote works whichever window has the focus. */
const forwardedKeys = new Set([
  'ArrowLeft',
  'ArrowRight',
  'PageUp',
  'PageDown',
  'Home',
  'End',
  ...'abhprv123456+=-',
]);

function showStatus(status: PresenterStatus | undefined): void {
  if (!status) {
    element('.lesson-position').textContent = waitingText;
    return;
  }
  element('.lesson-position').textContent = status.position;
  element('h1').textContent = status.title;
  element('.sentence').textContent = status.text;
  element('.solution').hidden = status.answers.length === 0;
  fillList(element('.solution ul'), status.answers);
  element('.ahead').hidden = status.upcoming.length === 0;
  fillList(element('.ahead ol'), status.upcoming);
  showLessonNotes(notes[status.lesson]);
}

let shown: Notes | undefined;

function showLessonNotes(lessonNotes: Notes | undefined): void {
  if (!lessonNotes || lessonNotes === shown) return;
  shown = lessonNotes;
  const section = element('section.talking-points');
  section.hidden = false;
  for (const p of section.querySelectorAll('p')) p.remove();
  section.append(
    ...lessonNotes.instructions.map((text) => {
      const p = document.createElement('p');
      p.textContent = text;
      return p;
    }),
  );
}

/** The timer is in the window's storage, so that it runs on through a reload. */
interface Timer {
  /** The time on it when it was last started or stopped. */
  elapsedMs: number;
  /** When it was started, as a Unix time, or 0 while it is stopped. */
  startedMs: number;
}

function savedTimer(): Timer {
  return { elapsedMs: 0, startedMs: 0, ...parseJSONObject(storage.readTab('notes.timer')) };
}

function timeOn({ elapsedMs, startedMs }: Timer): number {
  return elapsedMs + (startedMs ? Date.now() - startedMs : 0);
}

function showTime(): void {
  const seconds = Math.floor(timeOn(savedTimer()) / 1000);
  element('[role=timer]').textContent =
    `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function showTimer(): void {
  const label = savedTimer().startedMs ? labels.stop! : labels.start!;
  element('[data-action=timer]').textContent = label;
  showTime();
}

function setTimer(elapsedMs: number, isRunning: boolean): void {
  const timer: Timer = { elapsedMs, startedMs: isRunning ? Date.now() : 0 };
  storage.writeTab('notes.timer', JSON.stringify(timer));
  showTimer();
}

initStaticPage();

element('[data-action=timer]').addEventListener('click', () => {
  const timer = savedTimer();
  setTimer(timeOn(timer), timer.startedMs === 0);
});

element('[data-action=reset]').addEventListener('click', () => {
  setTimer(0, savedTimer().startedMs !== 0);
});

showTimer();
setInterval(showTime, 1000);

for (const b of root.querySelectorAll<HTMLButtonElement>('[data-key]')) {
  b.addEventListener('click', () => remote.press({ key: b.dataset.key!, isButton: true }));
}

addEventListener('keydown', (e) => {
  if (!isForShortcut(e) || !forwardedKeys.has(e.key)) return;
  remote.press({ key: e.key });
  e.preventDefault();
});
