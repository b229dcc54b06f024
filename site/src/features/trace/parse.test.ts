// Tests the errors for malformed trace files.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addCatalog } from '../../lib/i18n.ts';
import { parseTraceFile } from './parse.ts';

test('the line number of a syntax error counts blank lines', () => {
  addCatalog({ 'trace.badLine': 'line {n}' });
  assert.throws(() => parseTraceFile('{}\n\n{}\n{oops'), { message: 'line 4' });
});
