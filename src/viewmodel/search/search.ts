// The result of one query, from which the list of matches and the filter of the timeline are made.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { SearchResult } from '../../protocol/timelineSource.ts';
import { findMatches, type MatchList } from './findMatches.ts';
import { listMatches } from './listMatches.ts';
import { parseQuery } from './parseQuery.ts';

/** In a live trace, it is also used with the indexes of the next few snapshots. */
export class Search {
  readonly text: string;
  readonly #problem: string | null;
  readonly #lists: readonly MatchList[];
  #listed: { readonly limit: number; readonly result: SearchResult } | undefined;

  constructor(index: TraceIndex, text: string) {
    const query = parseQuery(text);
    this.text = text;
    this.#problem = typeof query === 'string' ? query : null;
    this.#lists = typeof query === 'string' || text.trim() === '' ? [] : findMatches(index, query);
  }

  list(index: TraceIndex, limit: number): SearchResult {
    if (this.#listed?.limit !== limit)
      this.#listed = { limit, result: { ...listMatches(index, this.#lists, limit), problem: this.#problem } };
    return this.#listed.result;
  }
}
