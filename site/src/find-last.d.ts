// The only methods of ES2023 that the site uses. The rest of it, such as toReversed, is left out of
// "lib" in tsconfig.json because the unit tests also run on Node.js 18.19, which lacks them.

interface ReadonlyArray<T> {
  findLast<S extends T>(predicate: (value: T, index: number) => value is S): S | undefined;
  findLast(predicate: (value: T, index: number) => unknown): T | undefined;
  findLastIndex(predicate: (value: T, index: number) => unknown): number;
}

interface Array<T> extends Pick<ReadonlyArray<T>, 'findLast' | 'findLastIndex'> {}
