// Reads a link that was pasted into a sentence. Chat and mail programs often take the "." or ")" after it along.

/** Trims a part of a link that should end in an ID or a number. The punctuation may be percent-encoded. */
export function withoutTrailingPunctuation(text: string): string {
  return text.replace(/(?:%[\dA-F]{2}|[^\w%-])+$/i, '');
}

/** Returns the page's URL fragment, trimmed in that way and without its "#". */
export function linkedFragment(): string {
  return withoutTrailingPunctuation(location.hash.slice(1));
}
