// Answers a query. The simulator recognizes log lines, and the index finds everything else.

import * as engine from '../../engine/client.ts';
import { startOnDemand } from '../../engine/on-demand.ts';
import type { Summary } from '../../gen/logs.ts';
import type { Document } from '../../gen/search.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { t } from '../../lib/i18n.ts';
import { documentResult, logResults, logStatus, type Result } from './result.ts';
import { SearchIndex } from './search-index.ts';
import { isChinese } from './words.ts';

export interface Answer {
  status: string;
  results: Result[];
  /** The home page that the results are relative to, and its language if it is not this page's. */
  home?: string;
  language?: string | undefined;
}

const maxShown = 30;

/** A frame of a Java stack trace. Syslog and JSON logs put a whole trace on one line. */
const stackFrame = /at [\w.$/<>]+\(\w+\.\w+:\d+\)/;

const urls = document.querySelector<HTMLElement>('meta[name="search"]')!.dataset;
const indexes = new Map<string, Promise<SearchIndex>>();

/** Downloads the documents of one language. If that fails, the next call tries again. */
export function loadIndex(home: string): Promise<SearchIndex> {
  let index = indexes.get(home);
  if (!index) {
    index = fetchJSON<Document[]>(`${home}search.json`).then((all) => new SearchIndex(all));
    index.catch(() => indexes.delete(home));
    indexes.set(home, index);
  }
  return index;
}

async function findDocuments(home: string, query: string, language?: string): Promise<Answer> {
  const { documents, complete, pattern } = (await loadIndex(home)).search(query);
  const count = documents.length;
  let status = t(count > maxShown ? 'search.best' : 'search.found', { n: maxShown, count });
  if (complete.length === 0) status = t(count === 0 ? 'search.none' : 'search.nearest');
  const results = documents.slice(0, maxShown).map((found) => documentResult(found, pattern));
  return { status, results, home, language };
}

/** Chinese words are looked up in the Chinese pages, unless those are missing or cannot be loaded. */
function searchSite(home: string, query: string): Promise<Answer> {
  if (!urls.chinese || !isChinese(query)) return findDocuments(home, query);
  return findDocuments(urls.chinese, query, 'zh').catch(() => findDocuments(home, query));
}

function errorResults(index: SearchIndex, errors: Map<string, Document>): Result[] {
  return [...errors].map(([name, found]) => documentResult(found, index.search(name).pattern));
}

/**
 * Looks up a line that is not in the reference. Documents that share only some of its words are
 * unrelated, except those of the exceptions and error codes that it names.
 */
async function findUnknownLine(home: string, line: string): Promise<Answer> {
  const index = await loadIndex(home);
  const { complete, pattern } = index.search(line);
  const results = [
    ...complete.map((found) => documentResult(found, pattern)),
    ...errorResults(index, index.errorsIn(line)),
  ].slice(0, maxShown);
  const isExplained = stackFrame.test(line) && results.length > 0;
  const status = isExplained
    ? t('search.found', { count: results.length })
    : t('search.unknownLine');
  return { status, results, home };
}

/** Lists the messages in a log, and the entries for the exceptions and error codes that it names. */
async function findInLog(home: string, log: string, summary: Summary): Promise<Answer> {
  const index = await loadIndex(home);
  const errors = index.errorsIn(log);
  // A record without a level is only an exception, so that entry leaves nothing of it unexplained.
  const unrecognized = (summary.unrecognized ?? []).filter(
    ({ level, fatal, example }) => level || fatal || index.errorsIn(example).size === 0,
  );
  const results = logResults({ ...summary, unrecognized }, errorResults(index, errors));
  let status = logStatus(summary);
  if (summary.lines === 1 && summary.findings?.length === 1) status = t('search.recognized');
  if (errors.size > 0 && errors.size === results.length) {
    status = t('search.found', { count: errors.size });
  }
  return { status, results, home };
}

function explain(text: string): Promise<Summary> {
  startOnDemand();
  return engine.explainLog(text);
}

/**
 * Yields ever better answers. A sentence may be a question or a log message, and the reader of a static
 * page should not wait for the simulator to download in order to find out.
 */
export async function* answers(home: string, query: string): AsyncGenerator<Answer> {
  const hasLines = query.includes('\n');
  const isLog =
    hasLines || stackFrame.test(query) || /\b(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b./.test(query);
  yield isLog ? { status: t('shell.loading'), results: [] } : await searchSite(home, query);
  if (!isLog && query.split(/\s+/).length < 4) return;

  const summary = await (isLog ? explain(query) : explain(query).catch(() => undefined));
  if (summary && (hasLines || summary.findings)) {
    yield await findInLog(home, query, summary);
  } else if (isLog) {
    yield await findUnknownLine(home, query);
  }
}
