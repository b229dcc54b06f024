import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as storage from '../../lib/storage.ts';
import { currentLesson, goToAnchor, goToEntry, lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import {
  markPassed,
  markRead,
  saveAnswer,
  savedAnswers,
  savedProgress,
  savePlace,
} from '../../state/progress.ts';
import { entry, variantOf } from '../../testing/attempts.ts';
import {
  anchors,
  dragTo,
  followLink,
  followLinkInPage,
  jumpTo,
  mainPath as steps,
} from '../../testing/lesson.ts';
import { MemoryStorage, useBrowser, useTab } from '../../testing/storage.ts';
import { loadWork, saveEdit } from '../exercise/saved/attempts.ts';
import { identityOf, saveCorrection } from '../exercise/saved/corrections.ts';
import type { Simulator } from '../exercise/saved/merge.ts';
import { loadOwnership, saveOwnership } from '../exercise/saved/namesakes.ts';
import { advancePracticeVariant, practiceIdentity } from '../exercise/saved/practice.ts';
import { nameToConfirm, saveName, studentName } from '../exercise/saved/student.ts';
import { exportProgress, parseProgress } from './format.ts';
import { importProgress } from './merge.ts';

const simulator: Simulator = {
  presentPart: async (_identity, _exercise, _part, { answers }) => ({
    answerPoints: Number(answers.q === 'right'),
  }),
  testCode: async (_identity, _exercise, _part, { code }) =>
    code === 'passes' ? { best: { code } } : {},
};

const lessons = ['one', 'two'];
const paths = Object.fromEntries(lessons.map((id) => [id, steps]));

function importText(text: string): Promise<void> {
  return importProgress(parseProgress(text) as storage.Source, paths, [entry], simulator);
}

/** Returns the file of a new browser in which `work` was done, and switches to another new one. */
function fileAfter(work: () => void): string {
  useBrowser();
  work();
  const file = exportProgress();
  useBrowser();
  return file;
}

function read(lesson: string, ids: string): void {
  for (const id of ids) markRead(lesson, steps, id);
}

test("an import takes the union of the steps, and keeps this browser's answers", async () => {
  const file = fileAfter(() => {
    read('one', 'cd');
    read('two', 'ad');
    read('of another course', 'abcd');
    saveAnswer('x', 'both', 'file');
    saveAnswer('x', 'file', 'file');
    markPassed('there');
  });
  read('one', 'ab');
  read('two', 'ab');
  savePlace('two', steps, { step: 'c' });
  saveAnswer('x', 'both', 'here');
  markPassed('here');
  await importText(file);
  // A completion that the import brings about outlasts a new step too.
  const progress = savedProgress({ one: [...steps, 'new'] });
  assert.deepEqual(progress.lessons, {
    one: { read: steps, completed: true },
    two: { read: ['a', 'b', 'd'], completed: false, at: { step: 'c' } },
    'of another course': { read: steps, completed: true },
  });
  assert.equal(progress.last, 'two');
  assert.deepEqual(savedAnswers('x'), { both: 'here', file: 'file' });
  assert.deepEqual(progress.passed.sort(), ['here', 'there']);
});

test('an import of version 1 adds the steps before each place', async () => {
  useBrowser();
  read('one', 'd');
  const place = { step: 'c', n: 3, of: 4, completed: false };
  const places = JSON.stringify({ last: 'other', at: { one: place, other: place } });
  await importText(JSON.stringify({ format: 'controllerscope/progress/1', kept: { places } }));
  assert.deepEqual(storage.keys(), ['reading']);
  assert.deepEqual(savedProgress({ ...paths, other: steps }).lessons, {
    one: { read: ['d', 'a', 'b'], completed: false },
    other: { read: ['a', 'b'], completed: false },
  });
});

test('an import gives a tab no name, and leads no name away from its work', async () => {
  const enrollment = (name: string) => ({ assignment: 'week', class: '', name });
  const file = fileAfter(() => {
    saveName('Ada');
    storage.write('exercise.exercises:week', '["sample"]');
    for (const name of ['Ada', 'Bob'])
      saveCorrection({ ...enrollment(name), original: `${name}x` });
    advancePracticeVariant('sample');
  });
  for (const variant of [variantOf('Bob'), variantOf('0', 'practice')])
    saveEdit(variant, 'one', { code: 'x' });
  await importText(file);
  assert.deepEqual([studentName(), nameToConfirm()], ['', 'Ada']);
  assert.deepEqual(
    ['Ada', 'Bob'].map((name) => identityOf(enrollment(name)).student),
    ['Adax', 'Bob'],
  );
  assert.equal(practiceIdentity('sample').student, '0');
});

test("an import keeps this browser's answers about whose work it is", async () => {
  const file = fileAfter(() => {
    saveOwnership('Ada 1', true);
    saveOwnership('Ada 2', false);
    saveOwnership('Ada 3', true);
  });
  saveOwnership('Ada 1', false);
  saveOwnership('Ada 2', true);
  await importText(file);
  assert.deepEqual(['Ada 1', 'Ada 2', 'Ada 3'].map(loadOwnership), [false, true, true]);
});

test("an export leaves out a classmate's homework, name and corrections", () => {
  useBrowser();
  for (const name of ['Ada', 'Bobb']) saveEdit(variantOf(name), 'one', { code: `by ${name}` });
  saveCorrection({ assignment: 'week', class: '', name: 'Bob', original: 'Bobb' });
  saveName('Bob');
  assert.match(exportProgress(['bobb']), /by Ada/);
  assert.doesNotMatch(exportProgress(['bobb']), /bob/i);
  assert.doesNotMatch(exportProgress(['ada']), /ada/i);
});

test('a file that cannot be read says why', () => {
  const format = 'controllerscope/progress/';
  for (const text of [
    '',
    '[]',
    '{"format":5}',
    `{"format":"${format}1"}`,
    `{"format":"${format}1","kept":{"a":1}}`,
  ]) {
    assert.equal(parseProgress(text), 'invalidFile', text);
  }
  assert.equal(parseProgress(`{"format":"${format}3"}`), 'otherVersion');
});

const students = ['Ada', 'Bob'];

/** Lists what a browser has, in terms that stay true however much more it gets. */
function achievements(): string[] {
  const { lessons: begun, passed } = savedProgress(paths);
  const reached = Object.entries(begun).flatMap(([id, lesson]) => [
    ...lesson.read.map((step) => `read ${id} ${step}`),
    ...(lesson.completed ? [`completed ${id}`] : []),
  ]);
  const answered = lessons.flatMap((id) =>
    Object.keys(savedAnswers(id)).map((step) => `answered ${id} ${step}`),
  );
  const homework = students.flatMap((student) => {
    const { answers, checked, code, commands, kept } = loadWork(variantOf(student), 'one');
    const facts = {
      answer: 'q' in answers,
      'point for the answer': checked && answers.q === 'right',
      'point for the code': [{ code }, ...kept].some((solution) => solution.code === 'passes'),
      'point for the commands': [{ commands }, ...kept].some(
        (solution) => solution.commands?.[0] === 'solve',
      ),
    };
    return Object.entries(facts).flatMap(([fact, holds]) => (holds ? [`${student}: ${fact}`] : []));
  });
  return [...reached, ...answered, ...passed.map((id) => `passed ${id}`), ...homework];
}

function assertHas(wanted: string[], context: string): void {
  const now = achievements();
  assert.deepEqual(
    wanted.filter((fact) => !now.includes(fact)),
    [],
    `lost ${context}`,
  );
}

/** Returns a function that picks values at random. */
function picker(seed: number): <T>(values: readonly T[]) => T {
  let state = seed;
  return (values) => {
    state = (state * 48271) % 2147483647; // the Lehmer generator
    return values[Math.floor(state / 7) % values.length]!;
  };
}

test('no sequence of links, searches, jumps and imports completes a lesson without a step forward from each step', async () => {
  const outcomes = new Set<boolean>();
  for (let seed = 1; seed <= 60; seed++) {
    const pick = picker(seed);
    const files = [fileAfter(() => undefined)];
    const steppedFrom = new Set<string>();
    followLink('one', 'a');
    const jump = (to: string): void => {
      const from = lessonEntry.value!.anchor;
      if (to === anchors[anchors.indexOf(from) + 1])
        steppedFrom.add(`${currentLesson.value!.id} ${from}`);
      jumpTo(to);
    };
    const moves: Record<string, () => unknown> = {
      'link or search': () => followLink(pick(lessons), pick(anchors)),
      jump: () => jump(pick(anchors)),
      'link in the page': () => followLinkInPage(pick(anchors)),
      drag: () => dragTo(pick(anchors)),
      'each mark': () => anchors.slice(0, pick([2, 4, 5])).forEach(jump),
      back: () => player.back(),
      next: () => {
        steppedFrom.add(`${currentLesson.value!.id} ${lessonEntry.value!.anchor}`);
        player.next();
      },
      export: () => files.push(exportProgress()),
      import: () => importText(pick(files)),
    };
    for (let count = 0; count < 80; count++) {
      const move = pick(Object.keys(moves));
      await moves[move]!();
      for (const id of lessons) {
        const want = steps.filter((step) => steppedFrom.has(`${id} ${step}`));
        const saved = savedProgress(paths).lessons[id] ?? { read: [], completed: false };
        assert.deepEqual(
          [[...saved.read].sort(), saved.completed],
          [want, want.length === steps.length],
          `after "${move}", with seed ${seed}`,
        );
        outcomes.add(saved.completed);
      }
    }
  }
  assert.equal(outcomes.size, 2, 'no lesson was completed');
});

test('moving through every step in order, by any mix of controls, completes the lesson', async () => {
  const controls: Record<string, (to: string) => void> = {
    next: () => player.next(),
    playback: () => player.advance(),
    bar: jumpTo,
    outline: (to) => goToEntry(anchors.indexOf(to)),
    action: (to) => {
      if (to === 'c') goToAnchor('alternative');
      player.next();
    },
  };
  for (let seed = 1; seed <= 200; seed++) {
    const pick = picker(seed);
    const empty = fileAfter(() => undefined);
    const interruptions: Record<string, (at: string) => unknown> = {
      none: () => undefined,
      reload: (at) => followLink('one', at),
      'look back': (at) => ['a', at].forEach(jumpTo),
      'look something up': (at) => {
        followLink('two', pick(steps.slice(1)));
        player.next();
        followLink('one', at);
      },
      import: () => importText(empty),
    };
    const used: string[] = [];
    followLink('one', 'a');
    for (const [i, step] of steps.entries()) {
      const [control, interruption] = [
        pick(Object.keys(controls)),
        pick(Object.keys(interruptions)),
      ];
      used.push(control, interruption);
      controls[control]!(anchors[i + 1]!);
      await interruptions[interruption]!(anchors[i + 1]!);
      const { last, lessons: saved } = savedProgress(paths);
      const want = {
        read: steps.slice(0, i + 1),
        completed: step === steps.at(-1),
        at: { step: anchors[i + 1] },
      };
      assert.deepEqual(
        [last, saved.one],
        ['one', want],
        `after ${used.join(', ')}, with seed ${seed}`,
      );
    }
  }
});

test('no sequence of visits, imports and tabs loses a completion, an answer or a point', async () => {
  let refusals = 0;
  for (let seed = 1; seed <= 60; seed++) {
    const pick = picker(seed);
    const browsers = [new MemoryStorage(), new MemoryStorage()];
    const tabs = students.map((student) => {
      useBrowser();
      const tab = useTab();
      saveName(student);
      return tab;
    });
    const files = [{ text: fileAfter(() => undefined), has: [] as string[] }];
    const homework = () => variantOf(studentName());
    const work = () => loadWork(homework(), 'one');
    const actions: Record<string, (browser: MemoryStorage) => unknown> = {
      step: () => read(pick(lessons), pick(['a', 'b', 'cd', 'abc'])),
      answer: () => saveAnswer(pick(lessons), pick(steps), pick(['x', 'y'])),
      pass: () => markPassed(pick(lessons)),
      'type a name': () => saveName(pick(students)),
      'answer in homework': () =>
        studentName() &&
        !work().checked &&
        saveEdit(homework(), 'one', { answers: { q: pick(['right', 'wrong']) } }),
      check: () => 'q' in work().answers && saveEdit(homework(), 'one', { checked: true }),
      'write code': () =>
        studentName() &&
        !work().code &&
        saveEdit(homework(), 'one', { code: pick(['passes', 'fails']) }),
      'enter a command': () =>
        studentName() &&
        saveEdit(homework(), 'one', { commands: [...work().commands, pick(['solve', 'look'])] }),
      export: () => files.push({ text: exportProgress(), has: achievements() }),
      import: async (browser) => {
        const [file, before] = [pick(files.slice(-2)), { ...browser }];
        const answers = lessons.map(savedAnswers);
        browser.leaveRoom(pick([Infinity, Infinity, 0, 60, 200]));
        try {
          await importText(file.text);
          assertHas(file.has, `from the file, with seed ${seed}`);
          for (const [i, id] of lessons.entries())
            assert.deepEqual(savedAnswers(id), { ...savedAnswers(id), ...answers[i] });
        } catch (error) {
          if (!storage.isFull(error)) throw error;
          assert.deepEqual({ ...browser }, before);
          refusals++;
        }
        browser.leaveRoom(Infinity);
      },
    };
    for (let count = 0; count < 60; count++) {
      const browser = useBrowser(pick(browsers));
      useTab(pick([...tabs, ...tabs, new MemoryStorage()]));
      const [before, action] = [achievements(), pick(Object.keys(actions))];
      await actions[action]!(browser);
      assertHas(before, `by "${action}", with seed ${seed}`);
    }
  }
  assert.ok(refusals > 0, 'no import ran out of storage');
});
