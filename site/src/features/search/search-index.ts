// Finds and ranks the site's documents, with MiniSearch.

import MiniSearch, { type SearchOptions } from 'minisearch';
import type { Document } from '../../gen/search.ts';
import { indexTerms, inSiteTerms, isChinese, queryTerms, squeeze, topicWords } from './words.ts';

export interface Results {
  /** The best match comes first. */
  documents: Document[];
  /** Matches the text that was found. It has one group, so it can be passed to `split`. */
  pattern: RegExp;
}

/** A definition or a whole lesson is usually a better answer than one of many methods. */
const kindWeights: Record<Document['kind'], number> = {
  term: 1.6,
  lesson: 1.6,
  page: 1.2,
  step: 1,
  exercise: 0.8,
  error: 0.6,
  name: 0.4,
};

const exact: SearchOptions = {
  tokenize: queryTerms,
  combineWith: 'AND',
  prefix: (term) => !isChinese(term) && term.length > 1,
  boost: { title: 3, synonyms: 2 },
};

const misspelled: SearchOptions = {
  ...exact,
  fuzzy: (term) => !isChinese(term) && term.length > 4 && 0.25,
  maxFuzzy: 2,
};

/** Favors a document that has the query's words in order, which the index does not record. */
function phraseWeight({ title, synonyms = [], text }: Document, phrase: string): number {
  if ([title, ...synonyms].some((name) => squeeze(name) === phrase)) return 20;
  return squeeze(title + text).includes(phrase) ? 2 : 1;
}

/** Terms contain only letters and digits, so they need no escaping. */
function termPattern(terms: string[]): RegExp {
  const longestFirst = [...new Set(terms)].sort((a, b) => b.length - a.length);
  return new RegExp(`(${longestFirst.map((term) => [...term].join('_?')).join('|')})`, 'i');
}

export class SearchIndex {
  readonly #documents: Document[];
  readonly #index = new MiniSearch({ fields: ['title', 'synonyms', 'text'], tokenize: indexTerms });

  constructor(documents: Document[]) {
    this.#documents = documents;
    this.#index.addAll(documents.map((document, id) => ({ ...document, id })));
  }

  /** Returns the documents with all words of the query. Failing that, it allows for typos. */
  search(typed: string): Results {
    const query = inSiteTerms(typed);
    let matches = this.#index.search(query, exact);
    let terms = queryTerms(query);
    if (matches.length === 0) {
      matches = this.#index.search(query, misspelled);
      terms = matches.flatMap((match) => match.terms);
    }
    const phrases = [squeeze(query), topicWords(query).join('')];
    const ranked = matches.map(({ id, score }) => {
      const document = this.#documents[id]!;
      return {
        document,
        score:
          score *
          kindWeights[document.kind] *
          Math.max(...phrases.map((phrase) => phraseWeight(document, phrase))),
      };
    });
    ranked.sort((a, b) => b.score - a.score);
    return { documents: ranked.map(({ document }) => document), pattern: termPattern(terms) };
  }
}

/** Returns about two lines of a text, around its first match. */
export function excerpt(text: string, pattern: RegExp): string {
  const length = isChinese(text) ? 80 : 140;
  const match = text.search(pattern);
  const start = match < length / 2 ? 0 : match - length / 4;
  let shown = text.slice(start, start + length);
  // Drop the words that were cut in half.
  if (start > 0) shown = `…${shown.replace(/^\w{0,15}[\s,.，。]*/, '')}`;
  if (start + length < text.length) shown = `${shown.replace(/[,.]?\s+\w*$/, '')}…`;
  return shown;
}
