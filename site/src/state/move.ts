// How the step on screen is being changed. Progress is recorded by watching that step, and most controls need not say.

/** A drag and a link are jumps, even if they happen to lead to the next step. */
export type Move = 'control' | 'drag' | 'link';

let current: Move = 'control';

export function currentMove(): Move {
  return current;
}

/** Runs a change of step, and the effects that watch it. It must not be called inside a batch. */
export function moveBy<T>(move: Move, change: () => T): T {
  current = move;
  try {
    return change();
  } finally {
    current = 'control';
  }
}
