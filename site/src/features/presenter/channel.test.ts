import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { type Signal, signal } from '@preact/signals-core';
import { connectNotes, connectTab } from './channel.ts';

/** Resolves once a signal has the value. */
function becomes<T>(state: Signal<T>, value: T): Promise<void> {
  return new Promise((resolve) => state.subscribe((now) => now === value && resolve()));
}

/** Opens a page whose step is named after the last key. */
function openTab(t: TestContext, id: string, firstTitle: string) {
  const [title, isTaken] = [signal(firstTitle), signal(false)];
  const rest = { lesson: '', position: '', text: '', answers: [], upcoming: [] };
  const close = connectTab(id, {
    status: () => ({ ...rest, title: title.value }),
    onKey: ({ key }) => (title.value = key),
    onTaken: () => (isTaken.value = true),
  });
  t.after(close);
  return { title, isTaken, close };
}

function openNotes(t: TestContext, id: string) {
  const title = signal('');
  const { press, close } = connectNotes(id, (status) => (title.value = status?.title ?? 'waiting'));
  t.after(close);
  return { title, press };
}

/** Ends a test whose message never arrives. */
const options = { timeout: 60_000 };

test('a notes window follows and drives its own tab only', options, async (t) => {
  const [first, second] = [openTab(t, 'a', 'first'), openTab(t, 'b', 'second')];
  const [firstNotes, secondNotes] = [openNotes(t, 'a'), openNotes(t, 'b')];
  await becomes(firstNotes.title, 'first');
  await becomes(secondNotes.title, 'second');
  firstNotes.press({ key: 'End' });
  await becomes(firstNotes.title, 'End');
  assert.deepEqual([first.title.value, second.title.value], ['End', 'second']);
});

test("a notes window goes on with the tab's next page", options, async (t) => {
  const notes = openNotes(t, 'a');
  const first = openTab(t, 'a', 'first');
  await becomes(notes.title, 'first');
  first.close();
  await becomes(notes.title, 'waiting');
  const next = openTab(t, 'a', 'next');
  await becomes(notes.title, 'next');
  notes.press({ key: 'End' });
  await becomes(next.title, 'End');
});

test('a duplicated tab leaves the notes window to the original', options, async (t) => {
  const notes = openNotes(t, 'a');
  const original = openTab(t, 'a', 'original');
  await becomes(notes.title, 'original');
  const copy = openTab(t, 'a', 'copy');
  await becomes(copy.isTaken, true);
  await becomes(notes.title, 'original');
  notes.press({ key: 'End' });
  await becomes(notes.title, 'End');
  assert.deepEqual([original.title.value, copy.title.value], ['End', 'copy']);
});
