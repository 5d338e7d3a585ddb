// Finds the accesses that may conflict with a given one, without comparing it with all accesses of its table.
//
//     SELECT … WHERE mail = #a → id #1       its rivals are those with the mail #a or the id #1,
//                                            and all that name their rows by neither column, such as UPDATE … WHERE org = #7

import { entryOf } from '../../../model/entryOf.ts';
import type { Row } from '../conditions.ts';
import { hasChanged, hasWholeResult, isWrite, resultOf, writtenRowsOf } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import { countUpTo } from './units.ts';

/** In the order of sending. */
interface Bucket {
  readonly reads: CalledAccess[];
  readonly writes: CalledAccess[];
}

interface Table {
  /** For the columns by which any statement names its rows. */
  readonly byValue: Map<string, Map<number, Bucket>>;
  /** By the list of those columns whose values an access knows for all of its rows. */
  readonly byKnownColumns: Map<string, Bucket & { readonly columns: readonly string[] }>;
}

/** Of each bucket, only so many are compared with an access, which keeps the search linear also on one hot row. */
const maxRivals = 8;
/** A longer list of keys, or of new rows, counts as unknown. */
const maxRows = 16;

export class RivalIndex {
  readonly #tables = new Map<string, Table>();
  readonly #buckets = new Map<CalledAccess, readonly Bucket[]>();

  /** `accesses`: in the order of sending. */
  constructor(accesses: readonly CalledAccess[]) {
    for (const { table } of accesses.filter(hasChanged))
      entryOf(this.#tables, table, () => ({ byValue: new Map(), byKnownColumns: new Map() }));
    const relevant = accesses.filter((each) => this.hasWrites(each));
    for (const { table, named } of relevant)
      for (const column of named[0]?.keys() ?? []) entryOf(this.#tables.get(table)!.byValue, column, () => new Map());

    for (const access of relevant) {
      const table = this.#tables.get(access.table)!;
      const columns = knownColumnsOf(table, access);
      const alike = entryOf(table.byKnownColumns, columns.join(), () => ({ ...createBucket(), columns }));
      for (const bucket of [alike, ...bucketsOfValues(table, access)]) (hasChanged(access) ? bucket.writes : bucket.reads).push(access);
    }
  }

  /** Whether any command of the run has changed the table of an access. */
  hasWrites({ table }: CalledAccess): boolean {
    return this.#tables.has(table);
  }

  /** The last candidates that were sent until a time, the latest first. Reads are among them only for a write. */
  rivalsOf(access: CalledAccess, untilNs: number, isCandidate: (other: CalledAccess) => boolean): readonly CalledAccess[] {
    const found: CalledAccess[] = [];
    const addLast = (list: readonly CalledAccess[]): void => {
      const end = countUpTo(list, untilNs);
      for (let at = end - 1; at >= 0 && at >= end - maxRivals; at--)
        if (isCandidate(list[at]) && !found.includes(list[at])) found.push(list[at]);
    };
    for (const { reads, writes } of entryOf(this.#buckets, access, () => this.#findBuckets(access))) {
      addLast(writes);
      if (isWrite(access)) addLast(reads);
    }
    return found.sort((a, b) => b.sentNs - a.sentNs);
  }

  #findBuckets(access: CalledAccess): readonly Bucket[] {
    const table = this.#tables.get(access.table);
    if (table === undefined) return [];
    const own = knownColumnsOf(table, access);
    const incomparable = [...table.byKnownColumns.values()].filter(({ columns }) => !columns.some((column) => own.includes(column)));
    return [...bucketsOfValues(table, access), ...incomparable];
  }
}

function createBucket(): Bucket {
  return { reads: [], writes: [] };
}

function knownColumnsOf({ byValue }: Table, access: CalledAccess): readonly string[] {
  const selected = access.condition === null ? writtenRowsOf(access) : access.named;
  const returned = !isWrite(access) && hasWholeResult(access) ? resultOf(access) : [];
  const isIn = (rows: readonly Row[], column: string): boolean =>
    rows.length > 0 && rows.length <= maxRows && rows.every((row) => row.has(column));
  return [...byValue.keys()].filter((column) => isIn(selected, column) || isIn(returned, column));
}

function bucketsOfValues({ byValue }: Table, access: CalledAccess): ReadonlySet<Bucket> {
  const rows: readonly Row[] = [...access.named.slice(0, maxRows), ...resultOf(access), ...writtenRowsOf(access).slice(0, maxRows)];
  const buckets = new Set<Bucket>();
  for (const [column, ofColumn] of byValue)
    for (const row of rows) if (row.has(column)) buckets.add(entryOf(ofColumn, row.get(column)!, createBucket));
  return buckets;
}
