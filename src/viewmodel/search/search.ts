// The result of one query, from which the list of matches and the filter of the timeline are made.

import type { RowLayout } from '../../layout/rows.ts';
import type { Highlights } from '../../layout/tiles/highlights.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import type { SearchResult } from '../../protocol/timelineSource.ts';
import { t } from '../../text/translate.ts';
import { findMatches, type MatchList } from './findMatches.ts';
import { listMatches } from './listMatches.ts';
import { nearestLocation } from './matchNames.ts';
import { parseQuery } from './parseQuery.ts';
import { lanesOfMatches, placeMatches } from './placeMatches.ts';

/** In a live trace, it is also used with the indexes of the next few snapshots. */
export class Search {
  readonly text: string;
  readonly #remarks: Pick<SearchResult, 'problem' | 'note'>;
  readonly #lists: readonly MatchList[] = [];
  readonly #untilNs: number;
  #lanes: ReadonlySet<LaneIndex> | undefined;
  #placed: { readonly rows: string; readonly highlights: Highlights } | undefined;
  #listed: { readonly limit: number; readonly result: SearchResult } | undefined;

  constructor(index: TraceIndex, text: string) {
    const query = parseQuery(text);
    this.text = text;
    this.#untilNs = index.trace.header.ended === null ? index.trace.header.durationNs : Infinity;
    this.#remarks = { problem: typeof query === 'string' ? query : null };
    if (typeof query === 'string' || text.trim() === '') return;
    const nearest = nearestLocation(index.trace, query.location);
    if (nearest !== null)
      this.#remarks = { problem: null, note: t('Nothing is recorded on this line. Showing line {0} instead.', String(nearest.line)) };
    this.#lists = findMatches(index, { ...query, location: nearest ?? query.location });
  }

  list(index: TraceIndex, limit: number): SearchResult {
    if (this.#listed?.limit !== limit) this.#listed = { limit, result: { ...listMatches(index, this.#lists, limit), ...this.#remarks } };
    return this.#listed.result;
  }

  lanes(index: TraceIndex): ReadonlySet<LaneIndex> {
    this.#lanes ??= lanesOfMatches(index, this.#lists);
    return this.#lanes;
  }

  highlights(index: TraceIndex, layout: RowLayout): Highlights {
    // Each live update has a new layout, usually with the same rows.
    const rows = layout.rows.map(({ key }, row) => `${key} ${layout.contents[row]}`).join();
    if (this.#placed?.rows !== rows) this.#placed = { rows, highlights: placeMatches(index, layout, this.#lists, this.#untilNs) };
    return this.#placed.highlights;
  }
}
