// A name and a student ID. Everything is saved and graded under one text, such as "Ada Lovelace 20270108", which a
// student could also type into a single field.

/** The two fields as they were typed. */
export interface NameAndID {
  name: string;
  id: string;
}

/** As in core/course/exercise/submission.go. */
export const maxNameLength = 80;

export function isTooLong(text: string): boolean {
  return [...text].length > maxNameLength;
}

/** An input method may type full-width digits, and a card may print them in groups. */
export function normalizeID(id: string): string {
  return id.normalize('NFKC').replace(/\s/g, '');
}

/** Returns the name alone. Someone who is used to one field may have typed the ID there too. */
export function nameIn({ name, id }: NameAndID): string {
  const words = name.trim().split(/\s+/);
  const repeatsID = words.length > 1 && normalizeID(words.at(-1)!) === normalizeID(id);
  return repeatsID ? words.slice(0, -1).join(' ') : name.trim();
}

/** Returns "" until there is a name, because an ID alone is not enough to work under. */
export function joinID(fields: NameAndID): string {
  const name = nameIn(fields);
  return name && `${name} ${normalizeID(fields.id)}`.trim();
}

/** Keeps only the ID's last two characters, to tell namesakes apart. An email domain is the same for all. */
export function joinMaskedID(fields: NameAndID): string {
  const id = normalizeID(fields.id).replace(/\b@.*/, '');
  return `${nameIn(fields)} ${id.replace(/^.+(?=..$)/u, '…')}`.trim();
}

/** Splits a text that is known to end in an ID. */
export function splitLastWord(text: string): NameAndID {
  const [, name = '', id = ''] = /^(.*\S)\s+(\S+)\s*$/.exec(text) ?? [];
  return { name, id };
}

/** Splits a text whose fields are not known, such as a file's. Only a last word with a digit or an @ is an ID. */
export function splitID(text: string): NameAndID {
  const fields = splitLastWord(text);
  return /[\d@]/.test(fields.id) ? fields : { name: text, id: '' };
}
