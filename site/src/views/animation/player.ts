// Plays animations when playback steps forward. The page renders the final state immediately and
// the animations run in an overlay, so any input can cancel them safely. Jumps are not animated.

import { effect } from '@preact/signals-core';
import { affects, type TraceEvent } from '../../engine/event.ts';
import type { Recording } from '../../engine/recording.ts';
import { lastTransition, type Transition } from '../../state/cursor.ts';
import { animationEnd, speed } from '../../state/settings.ts';
import { prefersReducedMotion } from '../../ui/reduced-motion.ts';
import { afterRender } from '../../ui/template.ts';
import { animateClockJump, snapshotClocks } from './clock-jump.ts';
import { animate, type Overlay, showWithoutMotion } from './keyframes.ts';
import { type AnimationSpec, animationsFor, isSignificant } from './specs.ts';
import { type Box, boxOf, findTarget, noTarget, type Target } from './targets.ts';
import { initWatchLines } from './watch-lines.ts';

const minDurationMs = 80;
const maxDurationMs = 900;
const clockJumpMs = 600;

const maxElements = 24;
const maxPhases = 4;
const highlightMs = 1200;
let layer: HTMLElement | undefined;
const elementPool: HTMLElement[] = [];
let elementCount = 0;
const running = new Map<Animation, () => void>();

function acquireElement(): HTMLElement | undefined {
  const pooled = elementPool.pop();
  if (pooled) return pooled;
  if (elementCount === maxElements) return undefined;
  elementCount++;
  const el = document.createElement('div');
  layer!.append(el);
  return el;
}

function releaseElement(el: HTMLElement): void {
  el.className = '';
  el.textContent = '';
  el.removeAttribute('style');
  delete el.dataset.kind;
  elementPool.push(el);
}

/** Scales a duration by the playback speed, within limits that keep it easy to follow. */
function scaleDuration(ms: number): number {
  return Math.max(minDurationMs, Math.min(maxDurationMs, ms / speed.value));
}

function finishAll(): void {
  for (const [animation, end] of [...running]) {
    animation.finish();
    end();
  }
  animationEnd.until = 0;
}

function track(animation: Animation, done: () => void): void {
  const end = (): void => {
    if (running.delete(animation)) done();
  };
  running.set(animation, end);
  animation.onfinish = end;
  animation.oncancel = end;
}

/** An animation with the position and text that its source had before the render. */
interface PlannedAnimation {
  spec: AnimationSpec;
  delay: number;
  event: TraceEvent;
  from: Box | undefined;
  oldText: string;
}

/**
 * Groups the events of a transition into consecutive phases. Only the last few causes of the
 * final event are shown, each together with its siblings of the same kind.
 */
function phases(transition: Transition): TraceEvent[][] {
  const covered: TraceEvent[] = [];
  for (let i = transition.from + 1; i <= transition.to; i++) {
    covered.push(transition.recording.event(i)!);
  }
  const last = covered[covered.length - 1]!;
  const causes = new Set([last.i]);
  for (const event of [...covered].reverse()) {
    if (causes.has(event.i)) for (const cause of event.causes ?? []) causes.add(cause);
  }
  const key = (event: TraceEvent): string => `${event.kind} ${(event.causes ?? []).join(' ')}`;
  const result: TraceEvent[][] = [];
  for (const event of covered) {
    if (event !== last && (!causes.has(event.i) || !isSignificant(event))) continue;
    result.push(
      covered.filter(
        (other) =>
          other === event ||
          (other.causes?.length && key(other) === key(event) && isSignificant(other)),
      ),
    );
  }
  return result.slice(-maxPhases);
}

function plan(transition: Transition): { animations: PlannedAnimation[]; ms: number } {
  const animations: PlannedAnimation[] = [];
  let delay = 0;
  const seen = new Set<TraceEvent>();
  for (const events of phases(transition)) {
    let longest = 0;
    for (const event of events.filter((event) => !seen.has(event))) {
      seen.add(event);
      for (const spec of animationsFor(event, transition.recording)) {
        const el = findTarget(spec.from ?? spec.at ?? noTarget);
        animations.push({
          spec,
          delay,
          event,
          from: boxOf(el),
          oldText: el?.textContent?.trim() ?? '',
        });
        longest = Math.max(longest, scaleDuration(spec.ms));
      }
    }
    delay += longest;
  }
  return { animations: animations.slice(0, maxElements), ms: delay };
}

function play(planned: PlannedAnimation, reduced: boolean): void {
  const el = acquireElement();
  if (!el) return;
  el.dataset.kind = planned.event.kind;
  const overlay: Overlay = {
    el,
    spec: planned.spec,
    from: planned.from,
    oldText: planned.oldText,
    ms: scaleDuration(planned.spec.ms),
    delay: planned.delay,
    highlightMs,
  };
  const animation = reduced ? showWithoutMotion(overlay) : animate(overlay);
  if (!animation) {
    releaseElement(el);
    return;
  }
  track(animation, () => releaseElement(el));
  const hidden = planned.spec.hide && !reduced ? findTarget(planned.spec.hide) : undefined;
  if (hidden) {
    track(
      hidden.animate([{ opacity: 0 }, { opacity: 0 }], {
        duration: overlay.ms + planned.delay,
        fill: 'backwards',
      }),
      () => undefined,
    );
  }
}

/** Outlines the elements that a backward step changed. */
function highlightReverted(recording: Recording, from: number, to: number): void {
  const targets: Target[] = [];
  for (let i = from; i > to; i--) {
    for (const change of recording.event(i)?.diff ?? []) {
      if (affects(change, 'view', 'row')) {
        targets.push(['row', change.path[2]!]);
      } else if (affects(change, 'view', 'belief')) {
        targets.push(['cache', change.path[3]!, change.path[2]!]);
      } else if (affects(change, 'view', 'chip')) {
        targets.push(['replica', change.path[2]!, change.path[3]!]);
      } else if (affects(change, 'view', 'broker')) {
        targets.push(['card', change.path[2]!]);
      }
    }
  }
  const seen = new Set<Element>();
  for (const target of targets) {
    const element = findTarget(target);
    if (!element || seen.has(element)) continue;
    seen.add(element);
    const el = acquireElement();
    if (!el) return;
    const animation = showWithoutMotion({
      el,
      spec: { style: 'ring', ms: highlightMs, easing: 'linear', at: target },
      from: undefined,
      oldText: '',
      ms: highlightMs,
      delay: 0,
      highlightMs,
    });
    if (animation) track(animation, () => releaseElement(el));
    else releaseElement(el);
  }
}

export function initAnimations(): void {
  layer = document.createElement('div');
  layer.className = 'motion';
  layer.ariaHidden = 'true';
  document.body.append(layer);
  initWatchLines(layer);
  for (const input of ['pointerdown', 'keydown', 'wheel'] as const) {
    addEventListener(input, finishAll, { capture: true, passive: true });
  }
  let next: (() => void) | undefined;
  effect(() => {
    const transition = lastTransition.value;
    finishAll();
    next = undefined;
    if (!transition) return;
    if (transition.direction < 0) {
      next = () => highlightReverted(transition.recording, transition.from, transition.to);
      return;
    }
    const reduced = prefersReducedMotion();
    const { animations, ms } = plan(transition);
    animationEnd.until = performance.now() + (reduced ? 0 : ms);
    const clocksBefore =
      !reduced &&
      transition.recording.findLast(
        transition.to,
        transition.from + 1,
        (event) => event.kind === 'clock.warp',
      )
        ? snapshotClocks()
        : undefined;
    next = () => {
      for (const planned of animations) play(reduced ? { ...planned, delay: 0 } : planned, reduced);
      if (clocksBefore) {
        for (const animation of animateClockJump(clocksBefore, scaleDuration(clockJumpMs))) {
          track(animation, () => undefined);
        }
      }
    };
  });
  afterRender.push(() => {
    const pending = next;
    next = undefined;
    pending?.();
  });
}
