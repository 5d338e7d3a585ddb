// Finds out cheaply whether a call may have read a place. findValueRaces.ts defines the terms of this folder.
//
// Most overlapping writes, such as `lastSeen = Date.now()`, follow no read by their call. They can't lose an update, so the search skips
// their backward slice.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { FrameIndex, ValueIndex } from '../../../model/trace/values.ts';
import { branchesOf, startedAt } from '../../values/callTree.ts';
import { anyKey, type Place, placeAt } from '../../values/places.ts';
import { RowGroups } from '../../values/rowGroups.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { isInstance } from '../slice/operands.ts';
import { isOwnRow, type Overlap } from './overlaps.ts';

/** Maps each call to the first read by that call or by one of its callees. */
type FirstReads = Map<FrameIndex, ValueIndex>;

/** How many reads before the other call's write are searched for the read of a starter. */
const maxRecentReads = 16;

export class Readers {
  readonly #log: ValueLog;
  /** The reads, indexed by owner and key. The key {@link anyKey} has the uses of a whole object. */
  readonly #rows = new Map<number, ReadonlyMap<string | undefined, readonly ValueIndex[]>>();
  readonly #firstReads = new Map<readonly ValueIndex[], FirstReads>();
  #variables: RowGroups | undefined;

  constructor(log: ValueLog) {
    this.#log = log;
  }

  /** Whether the call may have read the place before the other one wrote it. O(uses of the owner) once for each owner. */
  hasRead({ place, other, branch }: Overlap): boolean {
    return this.#readsOf(place).some((rows) => {
      const first = entryOf(this.#firstReads, rows, () => this.#byCall(rows)).get(branch.frames.at(-1)!);
      return first !== undefined && first < other.row;
    });
  }

  /** Whether any call may have read the place between the two writes. */
  isReadBetween({ place, other, end }: Overlap): boolean {
    return this.#readsOf(place).some((rows) => rows[countBefore(rows.length, (each) => rows[each] <= other.row)] < end);
  }

  /** Whether the starter of the other call may have read the place since that start: itself, or in a call that has ended before its write. */
  hasStarterRead(overlap: Overlap): boolean {
    const log = this.#log;
    const { place, other, end, branch } = overlap;
    const isMeanwhile = (row: ValueIndex): boolean => row > branch.start && log.rows.slice[row] !== log.rows.slice[other.row];
    const precedesWrite = (row: ValueIndex): boolean => {
      const [reading, writing] = branchesOf(log, row, end);
      return reading.end < writing.start;
    };
    return this.#readsOf(place).some((rows) => {
      const last = countBefore(rows.length, (each) => rows[each] < other.row);
      const recent = rows.slice(Math.max(0, last - maxRecentReads), last);
      return recent.some((row) => isMeanwhile(row) && isOwnRow(log, overlap, row) && precedesWrite(row));
    });
  }

  /** Returns the reads of the field, and the reads of the whole object that has it. */
  #readsOf({ owner, key }: Place): readonly (readonly ValueIndex[])[] {
    const byKey = entryOf(this.#rows, owner, () => Map.groupBy(this.#usesOf(owner), (row) => this.#keyOf(row, owner)));
    return [byKey.get(key), byKey.get(anyKey)].filter((rows) => rows !== undefined);
  }

  #usesOf(owner: number): Int32Array {
    const log = this.#log;
    if (log.rowsOfObject(owner).length > 0) return log.rowsOfObject(owner);
    const { rows, ownerCount } = log.recorded;
    this.#variables ??= new RowGroups(rows.count, ownerCount, (row) => (log.spotOf(row).role === 'variable' ? rows.scope[row] : -1));
    return this.#variables.of(owner);
  }

  /**
   * Returns the key that a row reads. It is undefined if the row reads nothing of the owner, or updates it without a wait, as `count++`
   * does.
   */
  #keyOf(row: ValueIndex, owner: number): string | undefined {
    const log = this.#log;
    const { use, index } = log.spotOf(row);
    const rest = log.rowsOfStatement(row);
    const read = log.objectOf(row) === owner ? rest.find((each) => log.spotOf(each).holder === index) : row;
    if (read === undefined) return use === 'holder' || isInstance(log, row) ? undefined : anyKey;
    const { role, name } = log.spotOf(read);
    if (role === 'declaration' || role === 'setVariable') return anyKey;
    const last = rest.at(-1) ?? read;
    const isUpdate =
      log.spotOf(last).role.startsWith('set') && log.spotOf(last).name === name && log.rows.slice[last] === log.rows.slice[read];
    return isUpdate ? undefined : placeAt(log, read)?.key;
  }

  #byCall(rows: readonly ValueIndex[]): FirstReads {
    const { frame } = this.#log.rows;
    const first: FirstReads = new Map();
    for (const row of rows)
      for (let at = row; at >= 0 && frame[at] >= 0 && !first.has(frame[at]); at = startedAt(this.#log, frame[at]))
        first.set(frame[at], row);
    return first;
  }
}
