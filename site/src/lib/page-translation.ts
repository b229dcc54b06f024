// Keeps text up to date while the browser translates the page.

/**
 * A translator such as Chrome's replaces each text node with a <font> element. lit-html takes that element
 * for its text node and sets its `data`, which would change nothing: a step would keep the title of an
 * earlier one. This setter puts a text node back, which the translator then treats as new text.
 */
export function allowPageTranslation(): void {
  Object.defineProperty(HTMLFontElement.prototype, 'data', {
    configurable: true,
    set(this: Element, text: string) {
      this.replaceWith(text);
    },
  });
}
