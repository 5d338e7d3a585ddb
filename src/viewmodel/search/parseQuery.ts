// Parses the query language of the search box: words to match names, and the filters `lane:`, `kind:` and `dur:`.

import type { Nanoseconds } from '../../model/units.ts';
import { t } from '../../text/translate.ts';

const searchKinds = ['task', 'slice', 'wait', 'message', 'mark', 'span', 'lane'] as const;
export type SearchKind = (typeof searchKinds)[number];

export interface Query {
  /** In lower case. A name must contain all of them. */
  readonly words: readonly string[];
  /** In lower case. Each must match the name of the item's lane or of one of its ancestors. */
  readonly lanes: readonly string[];
  /** Kinds of items to search. */
  readonly kinds: readonly SearchKind[];
  readonly longerThanNs: Nanoseconds;
  readonly shorterThanNs: Nanoseconds;
}

const namedKinds: readonly SearchKind[] = ['lane', 'task', 'message', 'mark', 'span'];
const unitNs: Readonly<Record<string, number>> = { ns: 1, us: 1e3, µs: 1e3, μs: 1e3, ms: 1e6, s: 1e9, min: 60e9, h: 3600e9 };

/** @returns the query, or an error message */
export function parseQuery(text: string): Query | string {
  const words: string[] = [];
  const lanes: string[] = [];
  const kinds: SearchKind[] = [];
  let longerThanNs = -Infinity;
  let shorterThanNs = Infinity;
  for (const [, filter, quoted, bare] of text.matchAll(/(?:(lane|kind|dur):)?(?:"([^"]*)"?|(\S+))/gi)) {
    const value = (quoted ?? bare).toLowerCase();
    if (filter === undefined) words.push(value);
    else if (filter.toLowerCase() === 'lane') lanes.push(value);
    else if (filter.toLowerCase() === 'kind') {
      const kind = searchKinds.find((known) => known === value || `${known}s` === value);
      if (kind === undefined) return t('Unknown kind “{1}”. Use one of: {0}.', searchKinds.join(', '), value);
      kinds.push(kind);
    } else {
      const bound = parseBound(value);
      if (bound === null) return t('Invalid duration “{0}”. Use, for example, dur:>10ms or dur:<2s.', value);
      if (bound.longer) longerThanNs = bound.ns;
      else shorterThanNs = bound.ns;
    }
  }
  const filtersDuration = longerThanNs !== -Infinity || shorterThanNs !== Infinity;
  const defaultKinds: readonly SearchKind[] = filtersDuration ? ['slice', 'span'] : namedKinds;
  return {
    words: words.filter((word) => word !== ''),
    lanes: lanes.filter((lane) => lane !== ''),
    kinds: kinds.length > 0 ? kinds : defaultKinds,
    longerThanNs,
    shorterThanNs,
  };
}

function parseBound(value: string): { readonly longer: boolean; readonly ns: number } | null {
  const match = /^([<>])=?(\d+(?:\.\d+)?|\.\d+)(ns|us|µs|μs|ms|s|min|h)$/.exec(value);
  return match === null ? null : { longer: match[1] === '>', ns: Number(match[2]) * unitNs[match[3]] };
}
