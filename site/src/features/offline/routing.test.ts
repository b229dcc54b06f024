import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cacheKey, isOutage, lowercaseShortLink, redirectTarget } from './routing.ts';

test('only an overloaded or failing host is an outage', () => {
  // A redirect has the status 0 in a service worker.
  const statuses = [0, 200, 304, 401, 403, 404, 410, 429, 500, 502, 503, 504, 522];
  assert.deepEqual(statuses.filter(isOutage), [429, 500, 502, 503, 504, 522]);
});

test('a page is cached under its directory', () => {
  const page = 'https://example.edu/glossary/';
  for (const rest of ['', 'index.html', '?present=1#isr'])
    assert.equal(cacheKey(page + rest), page);
});

test('short links and addresses without the final slash lead to their page', () => {
  const shortLinks = { 'l/10/': 'lessons/10-bounce/', 'zh/l/10/': 'zh/lessons/10-bounce/' };
  const targets = {
    'l/10/bounced': 'lessons/10-bounce/#s=bounced',
    'l/10': 'lessons/10-bounce/',
    'zh/l/10/': 'zh/lessons/10-bounce/',
    'ZH/L/10/Bounced': 'zh/lessons/10-bounce/#s=Bounced',
    'l/10/3/': 'lessons/10-bounce/#s=3',
    'l/10/summary/index.html': 'lessons/10-bounce/#s=summary',
    'zh/l/10/bounced?from=slides': 'zh/lessons/10-bounce/#s=bounced',
    'l/1/bounced': 'l/1/bounced/',
    zh: 'zh/',
    'lessons/10-bounce?present=1#s=3': 'lessons/10-bounce/?present=1#s=3',
  };
  for (const root of ['https://example.edu/', 'https://example.edu/l/10/my%20course/']) {
    for (const [path, target] of Object.entries(targets)) {
      assert.equal(redirectTarget(root + path, root, shortLinks), root + target);
    }
  }
});

test('the 404 page corrects only the case of a short link', () => {
  const root = 'https://example.edu/Kafka/';
  const corrected = (path: string) => lowercaseShortLink(root + path, root)?.replace(root, '');
  assert.deepEqual(['l/3/Race', 'L/3/', 'ZH/L/3/RACE/'].map(corrected), [
    'l/3/race/',
    'l/3/',
    'zh/l/3/race/',
  ]);
  for (const path of ['l/3/gone/', 'l/99', 'Lessons/'])
    assert.equal(corrected(path), undefined, path);
});
