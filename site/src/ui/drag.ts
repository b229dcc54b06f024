// Follows a pointer along a horizontal track. A mouse acts as soon as it is pressed. A finger may only mean to
// scroll the page, so it acts once it has tapped or moved sideways.

/** A finger that moves less than this many pixels taps. */
const minDrag = 10;

/** Where the latest finger landed, unless it has acted since. */
let landing: PointerEvent | undefined;

/** Reports whether a finger is on a track, and might still scroll. */
export function isUndecided(track: Element): boolean {
  return landing !== undefined && track.hasPointerCapture(landing.pointerId);
}

function choosesPosition(e: PointerEvent, track: Element): boolean {
  if (e.type === 'click') return landing !== undefined;
  if (!e.isPrimary || !track.hasPointerCapture(e.pointerId)) return false;
  if (!landing) return e.type !== 'pointerup';
  const [dx, dy] = [Math.abs(e.clientX - landing.clientX), Math.abs(e.clientY - landing.clientY)];
  return e.type === 'pointerup' ? Math.max(dx, dy) < minDrag : dx >= minDrag && dx > dy;
}

/**
 * Returns a listener that calls `pick` with each event that chooses a position, and focuses the input inside the
 * track. The track needs `touch-action: pan-y`.
 *
 * It listens to pointerdown, pointermove and, for taps, click or else pointerup. If `pick` can change what is under
 * the finger, pointerup is too early: the click would hit whatever has moved there.
 */
export function dragListener(pick: (e: MouseEvent) => void): (e: PointerEvent) => void {
  return (e) => {
    const track = e.currentTarget as HTMLElement;
    if (e.type === 'pointerdown' && e.button === 0 && e.isPrimary) {
      track.setPointerCapture(e.pointerId);
      landing = e.pointerType === 'mouse' ? undefined : e;
    }
    if (!choosesPosition(e, track)) return;
    landing = undefined;
    track.querySelector('input')?.focus({ preventScroll: true });
    pick(e);
  };
}
