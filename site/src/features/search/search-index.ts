// Finds the site's documents and ranks them with BM25F (Robertson and Zaragoza, "The Probabilistic
// Relevance Framework: BM25 and Beyond"). A document needs only some of the query's words.
//
// MiniSearch provides the term dictionary, but not the scores. It would score each field and each form of
// a word separately, so that "broker" in a short title would outweigh the rest of a question.

import SearchableMap from 'minisearch/SearchableMap';
import type { Document } from '../../gen/search.ts';
import {
  indexTerms,
  inSiteTerms,
  isChinese,
  pairs,
  queryTerms,
  squeeze,
  stem,
  synonymsOf,
} from './words.ts';

export interface Results {
  /** The best match comes first. */
  documents: Document[];
  /** Those of the documents that have every word. */
  complete: Document[];
  /** Matches the text that was found. It captures it, so it can be passed to `split`. */
  pattern: RegExp;
}

/** How often a term occurs in each document that has it, weighted by field and by the field's length. */
type Frequencies = Map<Document, number>;

const fields: { weight: number; of: (document: Document) => string }[] = [
  { weight: 3, of: ({ title }) => title },
  { weight: 2, of: ({ synonyms = [] }) => synonyms.join(' ') },
  { weight: 1.5, of: ({ context = '' }) => context },
  { weight: 1, of: ({ text }) => text },
];

/** BM25's parameters: how soon repeating a word stops helping, and how much a field's length counts. */
const k1 = 1.2;
const b = 0.5;

/** What an inexact match is worth, next to one of the word itself. */
const matchWeights = { synonym: 0.5, prefix: 0.3, typo: 0.3 };

/** Two neighboring words of the query that are also neighbors in a document count as this much of a word. */
const pairWeight = 0.4;

/** A document that lacks a word is shown only if it is among this many best. */
const nearestCount = 10;

/** A definition or a whole lesson is usually a better answer than one of many methods. */
const kindWeights: Record<Document['kind'], number> = {
  term: 1.2,
  lesson: 1.2,
  page: 1.1,
  step: 1,
  section: 0.95,
  exercise: 0.9,
  message: 0.8,
  metric: 0.8,
  error: 0.8,
  name: 0.7,
};

/** Only the start of a long query is searched, because every word takes time. */
const maxQueryLength = 400;

/** Captures a class's package, if it has one, and the name of an exception or an error code. */
const errorName = /(?<![\w.$])((?:\w+[.$])*)([A-Z]\w+Exception|[A-Z]+(?:_[A-Z]+)+)(?![\w$])/g;

/** A whole log can name hundreds, and each takes a search. */
const maxErrorNames = 20;

/** A similar number is no match: KIP-50 is not KIP-500. */
function isLatinWord(term: string): boolean {
  return /^[a-z]/.test(term);
}

/** A document's fields as `squeeze` returns them. They keep the order of the words, unlike the index. */
interface Squeezed {
  title: string;
  synonyms: string[];
  all: string;
}

function squeezeFields({ title, synonyms = [], text }: Document): Squeezed {
  return {
    title: squeeze(title),
    synonyms: synonyms.map(squeeze),
    all: [title, ...synonyms, text].map(squeeze).join(' '),
  };
}

/** Favors a document that has the whole query, above all as its name. */
function phraseWeight({ title, synonyms, all }: Squeezed, phrase: string): number {
  if (title === phrase || synonyms.includes(phrase)) return 20;
  if (synonyms.some((name) => name.startsWith(phrase))) return 3;
  return all.includes(phrase) ? 2 : 1;
}

/** Terms contain only letters, digits and minus signs, so they need no escaping. */
function termPattern(terms: string[]): RegExp {
  if (terms.length === 0) return /(?!)/;
  const longestFirst = [...new Set(terms)].sort((x, y) => y.length - x.length);
  const patterns = longestFirst.map((term) =>
    isChinese(term) ? term : `${[...term].join('_?')}(?![a-z\\d])`,
  );
  return new RegExp(`(${patterns.join('|')})`, 'i');
}

function increase(totals: Map<Document, number>, document: Document, amount: number): void {
  totals.set(document, (totals.get(document) ?? 0) + amount);
}

export class SearchIndex {
  readonly #documents: Document[];
  readonly #terms = new SearchableMap<Frequencies>();
  readonly #squeezed: Map<Document, Squeezed>;

  constructor(documents: Document[]) {
    this.#documents = documents;
    this.#squeezed = new Map(documents.map((document) => [document, squeezeFields(document)]));
    for (const field of fields) {
      const termLists = documents.map((document) => indexTerms(field.of(document)));
      const average =
        termLists.flat().length / termLists.filter((terms) => terms.length > 0).length;
      termLists.forEach((terms, i) => {
        const weight = field.weight / (1 - b + (b * terms.length) / average);
        for (const term of terms) {
          const frequencies = this.#terms.fetch(term, () => new Map());
          increase(frequencies, documents[i]!, weight);
        }
      });
    }
  }

  /** Finds the metrics in MBean names, in exporters' versions of them, and in alert rules. */
  #metricsIn(query: string): Document[] {
    const words = query.split(/\s+/).map(squeeze);
    const isNamed = (name: string): boolean => words.some((word) => word.includes(squeeze(name)));
    return this.#documents.filter((d) => d.kind === 'metric' && d.synonyms?.some(isNamed));
  }

  /**
   * Finds the exceptions and error codes in pasted text, by their exact names. A class from another
   * package is not Kafka's, even if it is called TimeoutException.
   */
  errorsIn(text: string): Map<string, Document> {
    const names = new Set<string>();
    for (const [, qualifier, name] of text.matchAll(errorName)) {
      if (!/^[a-z]/.test(qualifier!) || /\b(kafka|zookeeper)\./.test(qualifier!)) names.add(name!);
    }
    const found = new Map<string, Document>();
    for (const name of [...names].slice(0, maxErrorNames)) {
      const having = this.search(name).complete.filter((document) =>
        this.#squeezed.get(document)!.all.includes(squeeze(name)),
      );
      const code = having.find(({ kind }) => kind === 'error');
      const best = code ?? (name.endsWith('Exception') ? having[0] : undefined);
      if (best && ![...found.values()].includes(best)) found.set(name, best);
    }
    return found;
  }

  #startingWith(prefix: string): string[] {
    return [...this.#terms.atPrefix(prefix).keys()];
  }

  #formsOf(word: string): string[] {
    const root = stem(word);
    // "Retries" does not start with its stem, "retry".
    return this.#startingWith(root.replace(/y$/, '')).filter((term) => stem(term) === root);
  }

  /** Returns the indexed terms that a query's word matches, each with its best weight. */
  #expand(word: string): Map<string, number> {
    const terms = new Map<string, number>();
    const add = (found: Iterable<string>, weight: number): void => {
      for (const term of found) terms.set(term, weight);
    };
    if (isLatinWord(word) && word.length > 1) add(this.#startingWith(word), matchWeights.prefix);
    for (const synonym of synonymsOf(word)) add(this.#formsOf(synonym), matchWeights.synonym);
    add(this.#formsOf(word), 1);
    if (terms.size === 0 && isLatinWord(word) && word.length > 4) {
      add(this.#terms.fuzzyGet(word, word.length > 5 ? 2 : 1).keys(), matchWeights.typo);
    }
    return terms;
  }

  /** Counts all the terms as one word. */
  #frequencies(terms: Map<string, number>): Frequencies {
    const total: Frequencies = new Map();
    for (const [term, weight] of terms) {
      for (const [document, frequency] of this.#terms.get(term)!) {
        increase(total, document, weight * frequency);
      }
    }
    return total;
  }

  #containing(phrase: string): Frequencies {
    const found = [...this.#squeezed].filter(([, { all }]) => all.includes(phrase));
    return new Map(found.map(([document]) => [document, 1]));
  }

  /** Adds one word's part of the BM25 score to each document that has the word. */
  #addScores(scores: Map<Document, number>, frequencies: Frequencies, weight: number): void {
    const count = frequencies.size;
    const rarity = Math.log(1 + (this.#documents.length - count + 0.5) / (count + 0.5));
    for (const [document, frequency] of frequencies) {
      increase(scores, document, (weight * rarity * frequency) / (k1 + frequency));
    }
  }

  /** Returns the documents with every word of the query, mixed with the best of those with only some. */
  search(typed: string): Results {
    const query = inSiteTerms(typed.slice(0, maxQueryLength));
    const words = queryTerms(query, (term) => this.#terms.get(term)?.size ?? 0);
    const terms = [...new Set(words)].map((word) => this.#expand(word));
    const matches = terms.map((forms) => this.#frequencies(forms));
    const scores = new Map<Document, number>();
    for (const match of matches) this.#addScores(scores, match, 1);
    for (const pair of pairs(words)) this.#addScores(scores, this.#containing(pair), pairWeight);

    const phrases = [squeeze(query), words.join('')];
    const ranked = [...scores].map(([document, score]) => ({
      document,
      score:
        score *
        kindWeights[document.kind] *
        Math.max(...phrases.map((phrase) => phraseWeight(this.#squeezed.get(document)!, phrase))),
    }));
    ranked.sort((x, y) => y.score - x.score);

    const metrics = this.#metricsIn(query);
    const isComplete = (document: Document): boolean =>
      metrics.includes(document) || matches.every((match) => match.has(document));
    const all = [...new Set([...metrics, ...ranked.map(({ document }) => document)])];
    const documents = all.filter((document, rank) => rank < nearestCount || isComplete(document));
    return {
      documents,
      complete: documents.filter(isComplete),
      pattern: termPattern(terms.flatMap((forms) => [...forms.keys()])),
    };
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
