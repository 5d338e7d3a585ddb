// Parses the query of the search box: words, durations (`> 50 ms`), source locations (`app.ts:12`), and the filters `lane:` and `kind:`.

import type { Nanoseconds } from '../../model/units.ts';
import { t } from '../../text/translate.ts';

const searchKinds = ['task', 'slice', 'block', 'wait', 'message', 'mark', 'span', 'lane'] as const;
export type SearchKind = (typeof searchKinds)[number];

/** All texts are in lower case. */
export interface Query {
  /** A name must contain all of them. */
  readonly words: readonly string[];
  /** Each must match the item's lane or one of its ancestors. */
  readonly lanes: readonly string[];
  /** `file` is the end of a path. */
  readonly location: { readonly file: string; readonly line: number } | null;
  /** Kinds of items to search. */
  readonly kinds: readonly SearchKind[];
  /** Inclusive, like `maxNs`. */
  readonly minNs: Nanoseconds;
  readonly maxNs: Nanoseconds;
}

const unitsNs = new Map(Object.entries({ ns: 1, us: 1e3, µs: 1e3, μs: 1e3, ms: 1e6, s: 1e9, sec: 1e9, min: 60e9, h: 3600e9 }));
const comparisonPattern = /(?:dur:)?(?<operator>[<>]=?|[≤≥])\s*(?<amount>[\d.,]+)\s*(?<unit>\p{L}*)/u;
/** A word may contain angle brackets, as `<anonymous>` does, unless a number follows. */
const wordPattern = /(?:(?<filter>lane|kind|dur):)?(?:["“«](?<quoted>[^"”»]*)["”»]?|(?<bare>(?:(?![<>≤≥]=?\s*[\d.,])\S)+))/u;
const termPattern = new RegExp(`${comparisonPattern.source}|${wordPattern.source}`, 'gu');

/** @returns the query, or an error message */
export function parseQuery(text: string): Query | string {
  let query: Query = { words: [], lanes: [], location: null, kinds: [], minNs: -Infinity, maxNs: Infinity };
  for (const term of text.toLowerCase().matchAll(termPattern)) {
    const change: Partial<Query> | string = term.groups!.operator === undefined ? parseWord(query, term) : parseComparison(term);
    if (typeof change === 'string') return change;
    query = { ...query, ...change };
  }
  return query.kinds.length > 0 ? query : { ...query, kinds: defaultKinds(query) };
}

export function limitsDuration({ minNs, maxNs }: Query): boolean {
  return minNs !== -Infinity || maxNs !== Infinity;
}

function parseWord({ words, lanes, kinds }: Query, term: RegExpExecArray): Partial<Query> | string {
  const { filter, quoted, bare } = term.groups!;
  const value = quoted ?? bare;
  // An operator alone is a comparison that the user is still typing.
  if (value === '' || /^[<>≤≥]=?$/.test(term[0])) return {};
  if (filter === 'dur') return invalidDuration(value);
  if (filter === 'lane') return { lanes: [...lanes, value] };
  if (filter === 'kind') {
    const kind = searchKinds.find((known) => known === value || `${known}s` === value);
    if (kind === undefined) return t('Unknown kind “{1}”. Use one of: {0}.', searchKinds.join(', '), value);
    return { kinds: [...new Set([...kinds, kind])] };
  }
  const location = /^(?:\.\/)?(.+\.[cm]?[jt]sx?):(\d+)(?::\d+)?$/.exec(bare ?? '');
  return location === null ? { words: [...words, value] } : { location: { file: location[1], line: Number(location[2]) } };
}

function parseComparison(term: RegExpExecArray): Partial<Query> | string {
  const { operator, amount, unit } = term.groups!;
  // A comma is a decimal separator, except in `1,500`.
  const number = Number(/^[1-9]\d{0,2}(,\d{3})+$/.test(amount) ? amount.replaceAll(',', '') : amount.replace(',', '.'));
  const ns = Math.round(number * (unitsNs.get(unit) ?? Number.NaN));
  if (Number.isNaN(ns)) return invalidDuration(term[0].trim());
  if (operator === '>') return { minNs: ns + 1 };
  if (operator === '<') return { maxNs: ns - 1 };
  return operator === '>=' || operator === '≥' ? { minNs: ns } : { maxNs: ns };
}

function invalidDuration(text: string): string {
  return t('Invalid duration “{0}”. Use, for example, > 10 ms or < 2 s.', text);
}

/** A duration alone finds code that ran for this long. With a name, it finds calls that took this long. */
function defaultKinds(query: Query): readonly SearchKind[] {
  if (query.location !== null) return ['task', 'wait', 'message', 'mark'];
  if (!limitsDuration(query)) return ['lane', 'task', 'message', 'mark', 'span'];
  return query.words.length + query.lanes.length > 0 ? ['task', 'message', 'span'] : ['slice', 'span'];
}
