// Ranks the pages of the site for a search. MiniSearch scores them; this module decides what a word is.
//
// Only words that the site does not contain are corrected, so "lock" never finds "clock".

import MiniSearch from 'minisearch';
import SearchableMap from 'minisearch/SearchableMap';
import { stemmer } from 'stemmer';

/**
 * An entry of `search.json`, which mod.rs writes.
 * @typedef {object} Item
 * @property {keyof typeof KIND_WEIGHTS} kind
 * @property {string} title
 * @property {string} about Shown below the title.
 * @property {string} url
 * @property {string} words Further search terms, with commas between them.
 * @property {string} text
 */

const FIELD_WEIGHTS = { title: 2, words: 3, about: 1, text: 0.6 };
const KIND_WEIGHTS = { Lesson: 2, Product: 1.2, System: 1, Definition: 0.7, Scenario: 0.7, Manual: 0.7, Index: 0.7, Section: 0.5, Challenge: 0.6 };
/** The weight of a lesson that names the whole search among its search words, letter for letter. */
const NAMED_WEIGHT = 3;
const FIELDS = /** @type {(keyof typeof FIELD_WEIGHTS)[]} */ (Object.keys(FIELD_WEIGHTS));

/** The words of a question that say nothing about its topic. */
const STOP_WORDS = new Set(`a about am an and are arent as at be been but by can cant could did didnt do does doesnt dont
  explain for from get has have how i if in into is isnt it its just me mean my need not of on or please should simply so
  than that the their them then there they this to use used uses using was we what whats when where which who why will
  with wont work works would you your`.split(/\s+/));

/**
 * Symbols and abbreviations, and the words that stand for them in the index and in searches.
 * @type {[RegExp, string][]}
 */
const SPELLINGS = [
  [/\b(?:r ?\+ ?w|w ?\+ ?r)(?: ?[>≥]=? ?n)?\b/g, 'rwn'],
  [/\b2pc\b/g, 'two phase commit'],
  [/\b3pc\b/g, 'three phase commit'],
  [/\b2[ -]?phase\b/g, 'two phase'],
  [/\b3[ -]?phase\b/g, 'three phase'],
  [/\b2pl\b/g, 'two phase locking'],
  [/\blww\b/g, 'last writer wins'],
  [/\bvs\b/g, 'versus'],
  [/φ/g, ' phi '],
  [/['’]s\b|['’]/g, ''],
];

/**
 * Returns the words of a text, in lower case.
 * @param {string} text
 */
function wordsOf(text) {
  const plain = text.toLowerCase().normalize('NFKD').replace(/\p{M}/gu, '');
  const spelled = SPELLINGS.reduce((result, [pattern, words]) => result.replace(pattern, words), plain);
  return spelled.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/**
 * Returns the stems of the words that matter, and each pair of neighbours, so that a phrase such as
 * "lost update" counts for more than its words.
 * @param {string[]} words
 */
function termsOf(words) {
  const stems = words.filter((word) => !STOP_WORDS.has(word)).map(stemmer);
  return [...stems, ...stems.slice(1).map((stem, index) => `${stems[index]}_${stem}`)];
}

/**
 * Returns a function that replaces an unknown word by the words that were probably meant, if any.
 * @param {string[]} texts
 * @returns {(word: string, isLast: boolean) => string[]}
 */
function createSpelling(texts) {
  /** @type {SearchableMap<number>} */
  const counts = new SearchableMap();
  for (const word of texts.flatMap(wordsOf)) counts.update(word, (count = 0) => count + 1);
  const stems = new Set([...counts.keys()].map(stemmer));

  /** @param {Iterable<string>} words */
  const commonest = (words) =>
    [...words].filter((word) => counts.has(word)).sort((a, b) => (counts.get(b) ?? 0) - (counts.get(a) ?? 0)).at(0);
  /** @type {(word: string, edits: number) => string | undefined} */
  const within = (word, edits) => commonest(counts.fuzzyGet(word, edits).keys());

  return (word, isLast) => {
    if (STOP_WORDS.has(word) || stems.has(stemmer(word))) return [word];
    const places = Array.from({ length: word.length - 1 }, (_, index) => index + 1);
    const swapped = places.map((at) => word.slice(0, at - 1) + word[at] + word[at - 1] + word.slice(at + 1));
    const halves = places.slice(2, -2).map((at) => [word.slice(0, at), word.slice(at)]);

    // The reader may still be typing the last word. A longer word may have more mistakes.
    const meant = (isLast && commonest(counts.atPrefix(word).keys()))
      || (word.length >= 4 && (commonest(swapped) ?? within(word, 1)))
      || (word.length >= 7 && within(word, 2));
    return meant ? [meant] : (halves.find((parts) => parts.every((part) => counts.has(part))) ?? []);
  };
}

/**
 * Returns the address of an item, without the heading if it is a section of the manual.
 * @param {Item} item
 */
function pageOf({ kind, url }) {
  return kind === 'Section' ? url.split('#')[0] : url;
}

/**
 * The answer to a search.
 * @typedef {object} Results
 * @property {Item[]} found The best first, and each page once.
 * @property {string[]} unknown The words that no page contains, not even as the beginning of a word.
 * @property {string} searched What was searched for instead.
 */

/**
 * Returns the line above the results.
 * @param {Results} results
 * @param {number} shown The maximum number of results that are shown.
 */
export function summary({ found, unknown, searched }, shown) {
  if (found.length === 0) return 'Nothing found. Try a topic, such as “leader” or “clock”.';
  const all = found.length === 1 ? '1 result' : `${found.length} results`;
  const count = found.length > shown ? `${shown} of ${all}` : all;
  return unknown.length === 0 ? count : `Nothing found for “${unknown.join(' ')}”. ${count} for “${searched}”`;
}

/**
 * Returns a function that finds the items for a search.
 * @param {Item[]} items
 * @returns {(typed: string) => Results}
 */
export function createSearch(items) {
  const spell = createSpelling(items.flatMap((item) => FIELDS.map((field) => item[field])));
  const index = new MiniSearch({
    fields: FIELDS,
    // No phrase continues past a comma or a full stop.
    tokenize: (text) => text.split(/[,.] /).flatMap((phrase) => termsOf(wordsOf(phrase))),
    searchOptions: {
      boost: FIELD_WEIGHTS,
      tokenize: (terms) => terms.split(' '),
    },
  });
  index.addAll(items.map((item, id) => ({ ...item, id })));
  const named = items.map(({ kind, words }) =>
    new Set(kind === 'Lesson' ? words.split(', ').map((phrase) => wordsOf(phrase).join(' ')) : []));

  return (typed) => {
    const meant = wordsOf(typed).map((word, at, all) => ({ word, known: spell(word, at === all.length - 1) }));
    const unknown = meant.filter(({ word, known }) => !known.join('').startsWith(word)).map(({ word }) => word);
    const words = meant.flatMap(({ known }) => known);
    const phrase = words.join(' ');
    const boostDocument = (/** @type {number} */ id) => (named[id].has(phrase) ? NAMED_WEIGHT : KIND_WEIGHTS[items[id].kind]);
    const found = index.search(termsOf(words).join(' '), { boostDocument }).map(({ id }) => items[id]);
    const titled = found.filter(({ title }) => wordsOf(title).join(' ') === phrase);
    // A system with exactly this title comes first, and a section with it stands for its page.
    const pages = new Set([...titled.filter(({ kind }) => kind === 'System'), ...found].map(pageOf));
    const best = new Map([...titled, ...found].reverse().map((item) => [pageOf(item), item]));
    return { found: [...pages].flatMap((page) => best.get(page) ?? []), unknown, searched: phrase };
  };
}
