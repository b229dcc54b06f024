// Detects the keys that belong to an input method.

/**
 * Reports whether an input method is using a key to choose characters. In Safari, the Enter that ends a
 * composition does not have `isComposing` set, but its key code is 229.
 */
export function isComposing(e: KeyboardEvent): boolean {
  return e.isComposing || e.keyCode === 229;
}
