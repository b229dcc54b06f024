// Builds a lesson's table of contents (sections and steps), or generates one for a simulation run
// that has no lesson text.

import type { TraceEvent } from '../engine/event.ts';
import type { Lesson, LessonStep, Section, StepDefinition } from '../engine/lesson.ts';
import type { Recording } from '../engine/recording.ts';
import type { Kind } from '../gen/trace.ts';
import { describeEvent, summarizeEvent, truncate } from '../lib/format.ts';

/** The event kinds that get a generated step: those that start work or cross threads. */
const notableKinds: ReadonlySet<Kind> = new Set<Kind>([
  'zk.create',
  'zk.set',
  'zk.delete',
  'zk.multi',
  'zk.error',
  'watch.fire',
  'watch.lost',
  'session.open',
  'session.close',
  'session.cut',
  'session.heal',
  'session.expire',
  'session.learn',
  'event.put',
  'event.take',
  'event.done',
  'event.preempt',
  'event.fail',
  'sm.move',
  'sm.refuse',
  'req.send',
  'req.deliver',
  'req.fenced',
  'req.drop',
  'resp',
  'config.apply',
  'notice.purge',
  'hold',
  'release',
  'admin',
  'clock.warp',
  'fault',
]);

const commandKinds: ReadonlySet<Kind> = new Set<Kind>([
  'hold',
  'release',
  'admin',
  'clock.warp',
  'fault',
]);

/**
 * Returns a title if the event starts a section, as script commands and controller events do.
 * Responses to the controller's own requests stay in the section that sent them.
 */
function sectionTitle(event: TraceEvent): string | undefined {
  if (commandKinds.has(event.kind) && event.lane === 'admin' && !event.causes?.length) {
    const [clause] = describeEvent(event)
      .replace(/^[^:：]*[:：] ?/, '')
      .split(/[;；，]/);
    return clause!.charAt(0).toUpperCase() + clause!.slice(1);
  }
  return event.kind === 'event.take' && !event.entity?.endsWith('ResponseReceived')
    ? event.entity
    : undefined;
}

/** Keeps the lesson's steps up to event `base` and generates steps for the rest of the branch. */
export function branchOutline(
  recording: Recording,
  run: number,
  base: number,
  lesson: Lesson | undefined,
): { sections: Section[]; steps: LessonStep[] } {
  const sections = [...(lesson?.sections ?? [])];
  const kept = (lesson?.steps ?? []).filter(
    (step) => step.run < run || (step.run === run && step.at <= base),
  );
  const steps: LessonStep[] = kept.map((step, i) => ({ ...step, number: i + 1 }));
  const charts = sections[kept.at(-1)?.section ?? 0]?.charts;
  let section = -1;
  for (let i = base + 1; i < recording.length; i++) {
    const event = recording.event(i)!;
    if (!notableKinds.has(event.kind) && i !== recording.length - 1) continue;
    const title = sectionTitle(event);
    if (section < 0 || title !== undefined) {
      section = sections.push({ title: title ?? summarizeEvent(event), charts }) - 1;
    }
    steps.push(Object.assign(stepForEvent(event, run), { section, number: steps.length + 1 }));
  }
  return { sections, steps };
}

/** Generates the outline of a practice run and inserts its question. */
export function practiceOutline(
  recording: Recording,
  run: number,
  questionStep: LessonStep | undefined,
  lesson: Lesson | undefined,
): { sections: Section[]; steps: LessonStep[] } {
  const { sections, steps } = branchOutline(recording, run, -1, lesson && { ...lesson, steps: [] });
  const rest = steps.filter((step) => step.at !== questionStep?.at);
  const i = rest.findIndex((step) => step.at > (questionStep?.at ?? 0));
  if (questionStep) {
    rest.splice(i < 0 ? rest.length : i, 0, {
      ...questionStep,
      section: (steps.findLast((step) => step.at <= questionStep.at) ?? steps[0])?.section ?? 0,
    });
  }
  return { sections, steps: rest.map((step, k) => ({ ...step, number: k + 1 })) };
}

export function lessonOutline(lesson: Lesson): { sections: Section[]; steps: LessonStep[] } {
  return {
    sections: lesson.sections,
    steps: lesson.steps.map((step, i) => ({ ...step, number: i + 1 })),
  };
}

const maxHeadlineColumns = 52;
const maxSentenceColumns = 160;

/** Generates a step. Its text is computed lazily because few of a long trace's steps are shown. */
export function stepForEvent(event: TraceEvent, run: number): StepDefinition {
  const short = (): string => truncate(summarizeEvent(event), maxHeadlineColumns);
  return {
    id: `s${event.i}`,
    run,
    section: 0,
    at: event.i,
    method: event.kind,
    get title() {
      return short();
    },
    get headline() {
      return short();
    },
    get sentence() {
      return truncate(describeEvent(event), maxSentenceColumns);
    },
  };
}
