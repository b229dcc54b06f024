// The lesson window's side of the speaker notes.

import { html, nothing } from 'lit-html';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import * as storage from '../../lib/storage.ts';
import { currentLesson, type LessonEntry, lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { presenterMode } from '../../state/presenter.ts';
import type { Content } from '../../ui/template.ts';
import { addShortcuts, KeyButtonEvent } from '../keyboard/shortcuts.ts';
import { correctOptions, sliderAnswer } from '../lesson/answers.ts';
import { onwardLabel } from '../lesson/summary.ts';
import { plainText } from '../player/authored.ts';
import { positionLabel } from '../player/controls.ts';
import { connectTab, type KeyPress, type PresenterStatus } from './channel.ts';

const upcomingSteps = 3;

function answersTo({ question, slider }: LessonEntry): string[] {
  if (slider) return [sliderAnswer(slider, 0, 0)];
  const correct = question ? correctOptions(question) : [];
  return correct.map((option) => plainText(`${option.html} — ${option.feedback}`));
}

/** Lists where Next leads, which from the summary is past the optional steps. */
function upcoming(lesson: Lesson): string[] {
  const steps = player.steps.value.slice(player.index.value);
  const last = steps.findIndex(({ leave }) => leave);
  const titles = steps.slice(1, last < 0 ? undefined : last + 1).map(({ title }) => title);
  return [...titles, ...(last < 0 ? [] : [onwardLabel(lesson)])].slice(0, upcomingSteps);
}

function presenterStatus(): PresenterStatus | undefined {
  const [lesson, entry, step] = [currentLesson.value, lessonEntry.value, player.step.value];
  if (!lesson || !step) return undefined;
  return {
    lesson: lesson.id,
    position: `${lesson.number}. ${lesson.title} · ${positionLabel(player)}`,
    title: step.title,
    text: step.text,
    answers: entry ? answersTo(entry) : [],
    upcoming: upcoming(lesson),
  };
}

function pressKey({ key, isButton }: KeyPress): void {
  const KeyEvent = isButton ? KeyButtonEvent : KeyboardEvent;
  document.dispatchEvent(new KeyEvent('keydown', { key, bubbles: true, cancelable: true }));
}

let disconnect: (() => void) | undefined;

/** Connects to this tab's notes window, if it has opened one. */
function connect(): void {
  disconnect?.();
  const id = storage.readTab('notes');
  const onTaken = (): void => storage.writeTab('notes', '');
  if (id) disconnect = connectTab(id, { status: presenterStatus, onKey: pressKey, onTaken });
}

function openSpeakerNotes(): void {
  // crypto.randomUUID needs HTTPS, which a classroom's server may not have.
  const id = storage.readTab('notes') || crypto.getRandomValues(new Uint32Array(2)).join('-');
  storage.writeTab('notes', id);
  connect();
  window.open(
    `${pageConfig.home}teach/notes/?tab=${id}`,
    `controllerscope-notes-${id}`,
    'popup,width=560,height=820',
  );
}

export function speakerNotesButton(): Content {
  if (!presenterMode.value) return nothing;
  return html`<button @click=${openSpeakerNotes}>${t('presenter.notes')}</button>`;
}

/** Adds the shortcut, and reconnects to a notes window that an earlier page in this tab opened. */
export function initSpeakerNotes(): void {
  addShortcuts({
    keys: ['n'],
    description: 'presenter.notes',
    when: () => presenterMode.value,
    run: openSpeakerNotes,
  });
  connect();
  // A page in the browser's back/forward cache must not compete with the one on screen.
  addEventListener('pagehide', () => disconnect?.());
  addEventListener('pageshow', connect);
}
