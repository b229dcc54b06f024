// Directs the student to an exercise's task. On a phone, it also scrolls, because the task and the goals leave
// room for only a part of the rest.

import { player } from '../../state/player.ts';
import { afterRender } from '../../ui/template.ts';
import { hasMenus } from './narration.ts';
import { type View, view } from './state.ts';

/** Returns a selector for what belongs right above the goals: a mistake, the brokers or the command line. */
function subject({ screen, work }: View): string | undefined {
  const { commands } = screen;
  if (!commands) return '#stage .mistake';
  // The operator's console is read from the top, and the scheduler's buttons are pressed repeatedly.
  if (screen.console || (screen.manual && work.commands.length > 0)) return undefined;
  const isTyping = !hasMenus(commands) || document.querySelector('.exercise-terminal:focus-within');
  return isTyping ? '.exercise-terminal' : '#stage:has(.cluster-diagram)';
}

/** Brings the picture into view when a part opens, and whenever its commands change. */
export function keepWorkInView(): void {
  let shown: View | undefined;
  afterRender.push(() => {
    const covered = document.querySelector('.exercise-status')?.clientHeight ?? 0;
    document.body.style.setProperty('--status-height', `${covered}px`);
    const current = view.value;
    if (!current || player.phase.value === 'loading') return;
    const isSame =
      current.variant === shown?.variant &&
      current.work.commands.length === shown.work.commands.length;
    shown = current;
    const selector = !isSame && subject(current);
    if (!selector) return;
    requestAnimationFrame(() => document.querySelector(selector)?.scrollIntoView({ block: 'end' }));
  });
}

/** Starts a screen reader at the task whenever a part opens. The step's headline comes after it. */
export function focusNewTasks(): void {
  let focused: View['variant'] | undefined;
  afterRender.push(() => {
    const variant = view.value?.variant; // openLocation creates a new object for each part.
    if (variant !== focused) document.getElementById('task-title')?.focus({ preventScroll: true });
    focused = variant;
  });
}
