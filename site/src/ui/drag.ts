// Follows a pointer along a horizontal track. A mouse acts as soon as it is pressed. A finger may only mean to
// scroll the page, so it acts once it has tapped or moved sideways.

/** The shortest drag, in pixels. It exceeds the distance at which browsers decide whether a touch scrolls. */
const minDrag = 16;

/** Where the latest finger landed. It is undefined for a mouse, and once the finger has tapped or begun to drag. */
let landing: PointerEvent | undefined;

/** Reports whether a finger is on a track, and might still scroll. */
export function isUndecided(track: Element): boolean {
  return landing !== undefined && track.hasPointerCapture(landing.pointerId);
}

function choosesPosition(e: PointerEvent, track: Element): boolean {
  if (e.type === 'click') return landing !== undefined;
  if (!track.hasPointerCapture(e.pointerId)) return false;
  if (!landing) return e.type !== 'pointerup';
  if (e.pointerId !== landing.pointerId) return false;
  const [dx, dy] = [Math.abs(e.clientX - landing.clientX), Math.abs(e.clientY - landing.clientY)];
  return e.type === 'pointerup' ? Math.max(dx, dy) < minDrag : dx >= minDrag && dx > dy;
}

/**
 * Returns a listener that calls `pick` with each event that chooses a position, and focuses any input inside the
 * track. The track needs `touch-action: pan-y`.
 *
 * Bind it to pointerdown, pointermove and one event for taps. That should be click, if the track gets one: after
 * acting on pointerup, the click would hit whatever has moved under the finger.
 */
export function dragListener(pick: (e: MouseEvent) => void): (e: PointerEvent) => void {
  return (e) => {
    const track = e.currentTarget as HTMLElement;
    if (e.type === 'pointerdown' && e.button === 0) {
      track.setPointerCapture(e.pointerId);
      landing = e.pointerType === 'mouse' ? undefined : e;
    }
    if (!choosesPosition(e, track)) return;
    landing = undefined;
    track.querySelector('input')?.focus({ preventScroll: true });
    pick(e);
  };
}
