// Tests the player's navigation, scene loading and automatic playback against a fake diagram.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import type { Scene } from '../gen/diagram.ts';
import { type Beat, type Display, Player, type PlayerStep, readingTimeMs } from './player.ts';

class FakeDisplay implements Display {
  run = [];
  speed = 1;
  playing = false;
  progress = 0;
  calls: string[] = [];
  private resolve = (_finished: boolean): void => {};

  show(scene: Scene): void {
    this.calls.push(`show ${scene.start.caption}`);
  }

  play(scene: Scene): Promise<boolean> {
    this.calls.push(`play ${scene.start.caption}`);
    this.playing = true;
    return new Promise((resolve) => {
      this.resolve = resolve;
    });
  }

  playFrom(timeMs: number, untilMs: number): Promise<boolean> {
    return this.play({ start: { caption: `from ${timeMs} until ${untilMs}` } });
  }

  finish(): void {
    this.playing = false;
    this.resolve(true);
  }
}

/** Loads one step per argument. Step i covers the events from 10i + 1 to 10i + 10. */
function setUp(...overrides: Partial<PlayerStep>[]): [Player, FakeDisplay] {
  const [player, display] = [new Player(), new FakeDisplay()];
  player.display = display;
  const common = { title: '', text: '', body: () => '', recording: () => undefined };
  player.load(
    overrides.map((override, i) => ({
      ...common,
      scene: { start: { caption: String(i) } },
      from: 10 * i,
      to: 10 * i + 10,
      ...override,
    })),
  );
  return [player, display];
}

/** Collects timeouts instead of running them. */
function captureTimeouts(t: TestContext): { run: () => void; delay: number }[] {
  const timeouts: { run: () => void; delay: number }[] = [];
  t.mock.method(globalThis, 'setTimeout', (run: () => void, delay: number) => {
    timeouts.push({ run, delay });
  });
  return timeouts;
}

test('Next leaves from a step that leads elsewhere, even if more steps follow', () => {
  let left = 0;
  const [player] = setUp({ leave: () => left++ }, {});
  player.next();
  assert.deepEqual([player.index.value, left], [0, 1]);
  player.advance();
  assert.deepEqual([player.index.value, left], [1, 1]);
});

test('Next finishes an animation before it advances, and Back shows a still frame', () => {
  const [player, display] = setUp({}, {}, {});
  player.next();
  player.next();
  assert.deepEqual([player.index.value, display.playing], [1, false]);
  player.next();
  player.back();
  assert.deepEqual(display.calls, ['show 0', 'play 1', 'play 2', 'show 1']);
});

test('a scene that arrives after the reader has moved on is kept but not shown', async () => {
  const requests: ((scene: Scene) => void)[] = [];
  const scene = (): Promise<Scene> => new Promise((resolve) => requests.push(resolve));
  const [player, display] = setUp({}, { scene }, { scene }, {});
  for (const index of [1, 2, 3]) {
    player.goTo(index);
    await settle();
  }
  requests[0]!({ start: { caption: 'late' } });
  await settle();
  player.goTo(1);
  assert.deepEqual(display.calls, ['show 0', 'show 3', 'show late']);
  assert.equal(requests.length, 1, 'a step that was only passed must not be fetched');
});

test('a scene that fails to load stops playback', async () => {
  const [player] = setUp({}, { scene: () => Promise.reject('broken') }, {});
  const errors: unknown[] = [];
  player.onError = (error) => errors.push(error);
  player.play();
  await settle();
  assert.deepEqual(
    [errors, player.phase.value, player.playing.value],
    [['broken'], 'failed', false],
  );
});

test('playback leaves reading time after the animation and stops at a question', async (t) => {
  const timeouts = captureTimeouts(t);
  const [player, display] = setUp(
    {},
    { text: 'x'.repeat(100) },
    { waitsForReader: () => true },
    {},
  );
  player.setSpeed(2);
  player.play();
  await settle();
  assert.equal(timeouts.length, 0);
  display.finish();
  await settle();
  assert.equal(timeouts[0]!.delay, 2250);
  timeouts[0]!.run();
  display.finish();
  await settle();
  assert.deepEqual([player.index.value, player.playing.value], [2, false]);
});

test('Pause freezes the animation and Play resumes it', () => {
  const [player, display] = setUp({}, {}, {});
  player.togglePlayback();
  player.togglePlayback();
  player.setSpeed(2);
  assert.equal(display.speed, 0);
  player.togglePlayback();
  assert.deepEqual([player.index.value, display.speed], [1, 2]);
});

test('the step follows the event cursor within its run', () => {
  const [player] = setUp({}, {}, { run: 1 });
  player.setView('details');
  player.goToEvent(11);
  assert.deepEqual([player.index.value, player.cursor.value], [1, 11]);
  player.goToEvent(25);
  assert.deepEqual([player.index.value, player.cursor.value], [1, 25]);
});

const sceneAt = async (event: number): Promise<Scene> => ({ start: { caption: `at ${event}` } });

test('no change of view or picture moves the cursor, and the diagram shows its event', async () => {
  const [player, display] = setUp({}, { sceneAt });
  player.setView('details');
  player.goToEvent(13);
  for (const view of ['code', 'details', 'cluster'] as const) {
    player.setView(view);
    assert.deepEqual([player.index.value, player.cursor.value], [1, 13], view);
  }
  await settle();
  player.changePictures([...player.steps.value]);
  await settle();
  assert.equal(player.cursor.value, 13);
  assert.deepEqual(display.calls, ['show 0', 'show at 13', 'show at 13']);
});

/** Plays past the end of the first step, and halfway into a silence. */
async function playIntoSilence(): Promise<[Player, FakeDisplay, Beat]> {
  const main = (event: number): Partial<PlayerStep> => ({ main: { event, timeMs: 0 }, sceneAt });
  const [player, display] = setUp(main(10), main(18));
  const scene = { start: { caption: 'beat' }, durationMs: 4000 };
  const silence = { scene, to: 20, timeMs: 19_000, silenceMs: 18_000 };
  const beats = [{ scene, to: 15, timeMs: 1000, silenceMs: 0 }, silence];
  player.beats = async () => beats.shift();
  player.play();
  await settle();
  display.finish();
  await settle();
  display.progress = 0.5;
  return [player, display, silence];
}

function momentOf(player: Player): unknown[] {
  return [player.index.value, player.cursor.value, player.timeMs.value, player.silenceShownMs];
}

test('a countdown waits while the reader looks at other views and pictures, and then goes on', async () => {
  const [player, display, silence] = await playIntoSilence();
  for (const view of ['details', 'code', 'cluster'] as const) {
    player.setView(view);
    await settle();
    assert.deepEqual([...momentOf(player), display.speed], [0, 15, 1000, 9000, 0], view);
  }
  player.changePictures([...player.steps.value], silence);
  await settle();
  assert.deepEqual([...momentOf(player), display.speed], [0, 15, 1000, 9000, 0]);
  assert.equal(display.calls.at(-1), 'play from 2000 until Infinity');
  player.play();
  display.finish();
  await settle();
  assert.deepEqual(momentOf(player), [1, 20, 19_000, 0]);
});

test('recalling a cause does not skip a countdown', async () => {
  const [player, display] = await playIntoSilence();
  player.togglePlayback();
  void player.recall({ id: 'cause', event: 5, scene: () => sceneAt(5) });
  await settle();
  player.endRecall();
  await settle();
  assert.deepEqual([player.cursor.value, display.calls.at(-1)], [15, 'show at 15']);
});

test('reading time has a minimum and is longer per Chinese character', () => {
  assert.equal(readingTimeMs('OK'), 1500);
  assert.equal(readingTimeMs(`ISR${'副本'.repeat(10)}`), 3135);
});

test('continuous playback reaches a step with its main event, and an event after its silence', async () => {
  const main = (event: number): Partial<PlayerStep> => ({ main: { event, timeMs: 0 } });
  const [player, display] = setUp(main(10), main(18), main(30));
  const scene = { start: {} };
  const beats = [
    { scene, to: 15, timeMs: 1000, silenceMs: 0 },
    { scene, to: 20, timeMs: 19_000, silenceMs: 18_000 },
  ];
  player.beats = async () => beats.shift();
  const position = (): unknown[] => [player.index.value, player.cursor.value, player.timeMs.value];
  player.play();
  await settle();
  assert.deepEqual(position(), [0, 15, 1000]);
  display.finish();
  await settle();
  display.progress = 0.5;
  assert.deepEqual([...position(), player.silenceShownMs], [0, 15, 1000, 9000]);
  display.finish();
  await settle();
  assert.deepEqual([...position(), player.silenceShownMs], [1, 20, 19_000, 0]);
  assert.equal(player.playing.value, false);
});

/** Plays one beat, which covers the second step and leads to an outcome. */
async function playToOutcome(beat: Partial<Beat>, isStill = false): Promise<[Player, FakeDisplay]> {
  const main = (event: number): Partial<PlayerStep> => ({ main: { event, timeMs: 0 } });
  const [player, display] = setUp(main(10), main(18), { ...main(20), kind: 'outcome', to: 20 });
  if (isStill) display.play = async () => true;
  const scene = { start: {}, durationMs: 2000 };
  const beats = [{ scene, to: 20, timeMs: 0, silenceMs: 0, ...beat }];
  player.beats = async () => beats.shift();
  player.setSpeed(2);
  player.play();
  await settle();
  return [player, display];
}

test('an outcome appears when its beat ends, even if the reader pauses or skips that', async () => {
  const [player] = await playToOutcome({});
  assert.deepEqual([player.index.value, player.cursor.value], [1, 20]);
  player.togglePlayback();
  await settle();
  assert.equal(player.index.value, 1);
  player.next();
  await settle();
  assert.equal(player.index.value, 2);
});

test('with reduced motion, the step before an outcome stays for its beat, or while paused', async (t) => {
  const timeouts = captureTimeouts(t);
  const [player] = await playToOutcome({}, true);
  assert.deepEqual([player.index.value, timeouts[0]!.delay], [1, 1000]);
  player.togglePlayback();
  timeouts[0]!.run();
  await settle();
  assert.equal(player.index.value, 1);
  player.togglePlayback();
  await settle();
  assert.equal(player.index.value, 2);
});

test('an outcome that the next second withdraws is never shown', async () => {
  const [player, display] = await playToOutcome({});
  const kinds: PlayerStep['kind'][] = [];
  player.step.subscribe((step) => kinds.push(step?.kind));
  player.beats = async () => void player.extend(player.steps.value.slice(0, 2));
  display.finish();
  await settle();
  assert.deepEqual([kinds, player.playing.value], [[undefined], false]);
});

test('after a silence, a step and then its outcome each stay for their time', async (t) => {
  const timeouts = captureTimeouts(t);
  const outcome = { delayMs: 1500, holdMs: 4000 };
  const [player, display] = await playToOutcome({ silenceMs: 18_000, outcome });
  assert.equal(player.index.value, 0);
  display.finish();
  await settle();
  assert.deepEqual([player.index.value, timeouts[0]!.delay], [1, 750]);
  timeouts[0]!.run();
  await settle();
  assert.deepEqual([player.index.value, timeouts[1]!.delay, player.playing.value], [2, 2000, true]);
});

test('with reduced motion, a step after a silence stays long enough to be read', async (t) => {
  const timeouts = captureTimeouts(t);
  const outcome = { delayMs: 2700, holdMs: 0 };
  const [player] = await playToOutcome({ silenceMs: 18_000, outcome }, true);
  assert.deepEqual([player.index.value, timeouts[0]!.delay], [1, 1350]);
});

test('playback continues a preview, but skips nothing that the preview lacked', async () => {
  const stages = [{ atMs: 0 }, { atMs: 200 }] as NonNullable<Scene['stages']>;
  const beat = { scene: { start: {}, durationMs: 1000, stages }, to: 12, timeMs: 0, silenceMs: 0 };
  for (const [to, fromMs] of [
    [12, 400],
    [15, 200],
  ] as const) {
    const [player, display] = setUp({}, {});
    player.beats = async () => ({ ...beat, to });
    player.preview(beat);
    display.progress = 0.4;
    player.playFrom(player.steps.value, 10, 0);
    await settle();
    assert.equal(display.calls.at(-1), `play from ${fromMs} until Infinity`);
    display.finish();
    await settle();
    assert.equal(display.calls.at(-1), 'play undefined', 'the next beat starts at its beginning');
  }
});

test('the reader cannot move among steps that are about to be replaced', () => {
  const [player] = setUp({}, {}, {});
  player.stale = true;
  player.goTo(2);
  player.next();
  player.goToEvent(25);
  assert.equal(player.index.value, 0);
  player.load(player.steps.value, 1);
  player.next();
  assert.equal(player.index.value, 2);
});

test('with a running clock, an event before the first step selects that step', () => {
  const [player] = setUp({ from: 10 }, {});
  player.beats = async () => undefined;
  player.goTo(1);
  player.goToEvent(3);
  assert.deepEqual([player.index.value, player.cursor.value, player.playhead.value], [0, 3, 10]);
});

const moment = { id: 'cause', event: 5, scene: async () => ({ start: { caption: 'cause' } }) };

test('a recalled moment leaves the position alone, and any other move ends it', async () => {
  const [player, display] = setUp({}, {}, {});
  player.goTo(2);
  void player.recall(moment);
  await settle();
  assert.deepEqual([player.index.value, player.cursor.value], [2, 30]);
  player.endRecall();
  assert.deepEqual(display.calls.slice(-2), ['play cause', 'show 2']);
  assert.equal(player.playing.value, false);

  void player.recall(moment);
  player.back();
  await settle();
  assert.equal(player.recalled.value, undefined);
  assert.equal(display.calls.at(-1), 'show 1', 'the late scene is dropped');
});

test('playback that a series of recalls has interrupted goes on afterward', async () => {
  const [player, display] = setUp({}, {}, {});
  player.play();
  void player.recall(moment);
  void player.recall({ ...moment, id: 'next cause' });
  await settle();
  assert.equal(player.playing.value, false);
  player.endRecall();
  assert.equal(player.playing.value, true);
  assert.deepEqual(display.calls.slice(1), ['play 1', 'play cause', 'show 1', 'play 2']);
});

test('one press freezes a single step, and the next resumes only that step', async () => {
  const [player, display] = setUp({}, {}, {});
  player.next();
  assert.equal(player.moving.value, true);
  player.togglePlayback();
  assert.deepEqual([display.speed, player.moving.value], [0, false]);
  player.togglePlayback();
  assert.deepEqual([display.speed, player.moving.value, player.playing.value], [1, true, false]);
  display.finish();
  await settle();
  assert.deepEqual([player.index.value, player.moving.value], [1, false]);
});

test('Next moves by a whole step from wherever the reader has dragged to', () => {
  const [player, display] = setUp({}, {}, {});
  void player.seek(300);
  assert.deepEqual([display.calls.at(-1), display.speed], ['play from 300 until Infinity', 0]);
  player.next();
  assert.deepEqual([display.calls.at(-1), display.speed], ['play 1', 1]);
});

test('a replayed moment stays on the screen', async () => {
  const [player, display] = setUp({});
  void player.seek(900, 300);
  assert.deepEqual([display.calls.at(-1), display.speed], ['play from 300 until 900', 1]);
  display.finish();
  await settle();
  assert.deepEqual([display.calls.at(-1), display.speed], ['play from 900 until Infinity', 0]);
});

test('a recalled moment can be paused and resumed without leaving the step', async () => {
  const [player, display] = setUp({}, {});
  void player.recall({ id: 'a', event: 3, scene: async () => ({ start: { caption: 'a' } }) });
  await settle();
  player.togglePlayback();
  assert.equal(display.speed, 0);
  player.togglePlayback();
  assert.deepEqual([display.speed, player.index.value, player.recalled.value?.id], [1, 0, 'a']);
});

test('continuous playback waits for the scene that a jump is loading', async () => {
  const [player, display] = setUp({}, { scene: async () => ({ start: { caption: 'fetched' } }) });
  player.beats = async () => undefined;
  player.goTo(1);
  player.play();
  await settle();
  assert.deepEqual(display.calls, ['show 0', 'show fetched']);
  assert.equal(player.playing.value, false);
});
