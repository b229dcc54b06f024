// Tells an input method's keys from those that are meant for the page.

/**
 * Reports whether an input method is using a key to choose characters. Safari ends the composition before it
 * sends the Enter that ended it, which only the legacy key code then gives away.
 */
export function isComposing(e: KeyboardEvent): boolean {
  return e.isComposing || e.keyCode === 229;
}
