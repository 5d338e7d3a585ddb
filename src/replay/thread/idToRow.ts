// Maps ids to rows in a stream of records with gaps. Objects that were created in a gap have an id, but no row.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { countInPlace } from '../rows/growableColumns.ts';
import { IdGaps } from './idGaps.ts';

/** Shared by all instances, because a run can have tens of thousands of threads. */
const noGaps = new IdGaps();
const noOlder: OlderIds = { last: 0, skipped: 0, first: 1, ofRow: new Float64Array(0), gaps: noGaps, removed: 0 };

/** Ids and rows start at 1. Rows are consecutive. */
export class IdToRow {
  /** The last id that was assigned. */
  #last = 0;
  /** Since {@link #older}. */
  #gaps: IdGaps = noGaps;
  #lastGapEnds = 0;
  /** The difference between the next id and the next row. */
  #skipped = 0;
  #older: OlderIds = noOlder;

  get lastId(): number {
    return this.#last;
  }

  /** Assigns the next id. @returns its row */
  allocate(): number {
    return ++this.#last - this.#skipped;
  }

  /** No ids may be looked up afterwards. */
  release(): void {
    this.#gaps.release();
  }

  /** After a gap: marks all ids up to `id` as assigned. The new ones have no rows. `isUnused`: no record will refer to them. */
  skipTo(id: number, isUnused = false): void {
    if (id <= this.#last) return;
    this.#skipped += id - this.#last;
    if (this.#gaps === noGaps) this.#gaps = new IdGaps();
    this.#gaps.add(this.#last, id, this.#skipped, isUnused);
    this.#last = id;
    this.#lastGapEnds = id;
  }

  /**
   * Returns the row of an id; 0 if it was assigned in a gap. Returns 0 and negative numbers unchanged. O(1) for ids after the last gap,
   * else O(log gaps).
   */
  rowOf(id: number): number {
    if (id > this.#lastGapEnds) return id - this.#skipped;
    const gap = this.#gaps.lastBefore(id);
    if (gap < 0) return id > this.#older.last ? id - this.#older.skipped : rowOfOlder(this.#older, id);
    return id > this.#gaps.to[gap] ? id - this.#gaps.skipped[gap] : 0;
  }

  /**
   * Removes all other rows, and renumbers these in order. `rows`: ascending, from 0. `removed`: what {@link rowOf} returns for the removed
   * ones. O(rows + gaps).
   */
  keepRows(rows: Uint32Array, removed: number): void {
    const { first: firstMoved, ofRow: older } = this.#older;
    const lastUnchanged = older.length > 0 || this.#older.skipped > 0 ? firstMoved - 1 : (this.#gaps.from[0] ?? this.#last);
    const first = Math.min(countInPlace(rows), lastUnchanged + 1);
    const ofRow = this.#idsOf(rows.subarray(first));
    freeColumn(older);
    this.#skipped = this.#last + 1 - rows.length;
    this.#older = {
      last: this.#last,
      skipped: this.#skipped,
      first,
      ofRow,
      gaps: withUsedGaps(this.#older.gaps, this.#gaps),
      removed,
    };
    this.#gaps.release();
    this.#gaps = noGaps;
    this.#lastGapEnds = this.#last;
  }

  #idsOf(rows: Uint32Array): Float64Array {
    const { first, ofRow } = this.#older;
    const ids = new Float64Array(rows.length);
    let { skipped } = this.#older;
    let next = 0;
    for (let at = 0; at < rows.length; at++) {
      const row = rows[at];
      while (next < this.#gaps.length && row + skipped > this.#gaps.from[next]) skipped = this.#gaps.skipped[next++];
      ids[at] = row < first ? row : row - first < ofRow.length ? ofRow[row - first] : row + skipped;
    }
    return ids;
  }
}

/** The ids up to `last`, when rows were last removed. */
interface OlderIds {
  readonly last: number;
  /** Like {@link IdToRow.#skipped}, for the ids after `last`. */
  readonly skipped: number;
  /** The rows before this one equal their ids. */
  readonly first: number;
  /** By row, from {@link first} on: its id. */
  readonly ofRow: Float64Array;
  readonly gaps: IdGaps;
  readonly removed: number;
}

/** O(log(rows + gaps)) */
function rowOfOlder({ first, ofRow, gaps, removed }: OlderIds, id: number): number {
  // Usually true for the top-level code, which is resumed often.
  if (id < first) return id;
  const row = countBefore(ofRow.length, (at) => ofRow[at] < id);
  if (ofRow[row] === id) return first + row;
  const gap = gaps.lastBefore(id);
  return gap >= 0 && id <= gaps.to[gap] ? 0 : removed;
}

/** Adds the gaps that records may refer to. Changes `older`, unless it is the shared empty table. */
function withUsedGaps(older: IdGaps, newer: IdGaps): IdGaps {
  const all = older === noGaps && newer.length > 0 ? new IdGaps() : older;
  for (let gap = 0; gap < newer.length; gap++)
    if (newer.isUnused[gap] === 0) all.add(newer.from[gap], newer.to[gap], newer.skipped[gap], false);
  return all;
}
