// Finds the accesses that may conflict with a given one, by their table and the values of their keys.

import { entryOf } from '../../../model/entryOf.ts';
import type { Row } from '../conditions.ts';
import { hasChanged, isWrite, resultOf, writtenRowsOf } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import { countUpTo } from './units.ts';

/** In the order of sending. */
interface Bucket {
  readonly reads: CalledAccess[];
  readonly writes: CalledAccess[];
}

interface Table {
  readonly all: Bucket;
  /** For the columns by which any statement names its rows. */
  readonly byColumn: Map<string, Map<number, Bucket>>;
}

/** Of each bucket, only so many are compared with an access, which keeps the search linear also on one hot row. */
const maxRivals = 8;
/** Of a statement with a list of keys, or with many new rows. */
const maxRows = 16;

export class RivalIndex {
  readonly #tables = new Map<string, Table>();
  readonly #buckets = new Map<CalledAccess, readonly Bucket[]>();

  /** `accesses`: in the order of sending. */
  constructor(accesses: readonly CalledAccess[]) {
    for (const { table } of accesses.filter(hasChanged)) entryOf(this.#tables, table, () => ({ all: createBucket(), byColumn: new Map() }));
    const relevant = accesses.filter(({ table }) => this.#tables.has(table));
    for (const { table, named } of relevant)
      for (const column of named[0]?.keys() ?? []) entryOf(this.#tables.get(table)!.byColumn, column, () => new Map());

    for (const access of relevant) {
      const buckets = findBuckets(this.#tables.get(access.table)!, access);
      this.#buckets.set(access, buckets);
      for (const bucket of buckets) (hasChanged(access) ? bucket.writes : bucket.reads).push(access);
    }
  }

  /** Whether any command of the run has changed the table of an access. */
  hasWrites({ table }: CalledAccess): boolean {
    return this.#tables.has(table);
  }

  /** The last candidates that were sent until a time, the latest first. Reads are among them only for a write. */
  rivalsOf(access: CalledAccess, untilNs: number, isCandidate: (other: CalledAccess) => boolean): readonly CalledAccess[] {
    const found = new Set<CalledAccess>();
    const addLast = (list: readonly CalledAccess[]): void => {
      const end = countUpTo(list, untilNs);
      for (let at = end - 1; at >= 0 && at >= end - maxRivals; at--) if (!found.has(list[at]) && isCandidate(list[at])) found.add(list[at]);
    };
    for (const { reads, writes } of this.#buckets.get(access) ?? []) {
      addLast(writes);
      if (isWrite(access)) addLast(reads);
    }
    return [...found].sort((a, b) => b.sentNs - a.sentNs);
  }
}

function createBucket(): Bucket {
  return { reads: [], writes: [] };
}

function findBuckets({ all, byColumn }: Table, access: CalledAccess): readonly Bucket[] {
  const rows: readonly Row[] = [...access.named.slice(0, maxRows), ...resultOf(access), ...writtenRowsOf(access).slice(0, maxRows)];
  const buckets = new Set([all]);
  for (const [column, byValue] of byColumn)
    for (const row of rows) if (row.has(column)) buckets.add(entryOf(byValue, row.get(column)!, createBucket));
  return [...buckets];
}
