// Finds the write from which a variable, a field or an entry had its value, and says how certain that is.

import { shapeCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SpotRole } from '../../model/facts/spots.ts';
import { isUpsert } from '../../model/facts/spots.ts';
import type { Spot, ValueIndex } from '../../model/trace/values.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { anyKey, type Change, changeAt, type Place, placeAt, placeOfVariable, unknownKeyOf } from './places.ts';
import { RowGroups } from './rowGroups.ts';
import type { ValueLog } from './valueLog.ts';

export type Writer =
  /** The last write, which has written the value that was read. */
  | { readonly kind: 'recorded'; readonly change: Change }
  /** No write has a record. */
  | { readonly kind: 'none' }
  /** The last recorded write has written another value. */
  | { readonly kind: 'outside'; readonly change: Change }
  /** A change without a known key, such as `sort`, is the last one that can have written it. */
  | { readonly kind: 'moved'; readonly change: Change }
  /** After the last recorded write, the one at `doubt` has run without a record of its target. With −1, the trace has a gap there. */
  | { readonly kind: 'unknown'; readonly change: Change | null; readonly doubt: ValueIndex };

export const variableWrites: ReadonlySet<SpotRole> = new Set(['parameter', 'declaration', 'item', 'caught', 'setVariable']);

/** O(values) once per trace. */
export const writersOf: (log: ValueLog) => Writers = oncePerTrace((log: ValueLog) => new Writers(log));

export class Writers {
  readonly #log: ValueLog;
  readonly #byOwner: RowGroups;
  /** By thread and key: the writes whose target is unknown. */
  readonly #doubts = new Map<string, ValueIndex[]>();
  readonly #changes = new Map<number, readonly Change[]>();
  readonly #byKey = new Map<number, ReadonlyMap<string, readonly Change[]>>();

  constructor(log: ValueLog) {
    const { rows, spots, ownerCount } = log.recorded;
    const kinds = Uint8Array.from(spots, ({ role, method }) => {
      if (method !== '' || role === 'setField' || role === 'deleteField') return 2;
      return variableWrites.has(role) ? 1 : 0;
    });
    const doubtsBySpot: ValueIndex[][] = [];
    this.#log = log;
    this.#byOwner = new RowGroups(rows.count, ownerCount, (row) => {
      const position = rows.spot[row];
      if (kinds[position] === 0) return -1;
      const spot = spots[position];
      const isMissed = rows.shape[row] === shapeCode.missed;
      if (!isMissed && kinds[position] === 1) return rows.scope[row] || -1;
      const holder = isMissed ? -1 : log.operandAt(row, spot.method === '' ? spot.holder : spot.receiver);
      if (holder >= 0) return log.objectOf(holder) || -1;
      const key = kinds[position] === 1 ? placeOfVariable(spot, 0).key : unknownKeyOf(spot);
      doubtsBySpot[position] ??= entryOf(this.#doubts, `${log.threadOf(row)} ${key}`, () => []);
      doubtsBySpot[position].push(row);
      return -1;
    });
  }

  /** The changes of an object, or of the variables of a scope, in their order. For a literal, they start with its members. */
  changesOf(owner: number): readonly Change[] {
    return entryOf(this.#changes, owner, () => this.#listChanges(owner));
  }

  /** The rows that may be among {@link changesOf}, without members. O(1). */
  rowsThatChange(owner: number): Int32Array {
    return this.#byOwner.of(owner);
  }

  #listChanges(owner: number): readonly Change[] {
    const log = this.#log;
    const made = log.rowsOfObject(owner)[0] ?? -1;
    const parts = made >= 0 && log.spotOf(made).role === 'literal' ? log.outermost(log.operandsOf(made)) : [];
    const members = parts.map((row): Change => {
      const { use, memberKey } = log.spotOf(row);
      return { row, kind: 'member', value: row, key: use === 'member' && memberKey !== '…' ? `.${memberKey}` : anyKey };
    });
    return [...members, ...Array.from(this.#byOwner.of(owner), (row) => changeAt(log, row) ?? []).flat()];
  }

  /** With {@link anyKey}: those whose key is unknown. */
  changesAt({ owner, key }: Place): readonly Change[] {
    return entryOf(this.#byKey, owner, () => Map.groupBy(this.changesOf(owner), (change) => change.key)).get(key) ?? [];
  }

  /** The last change of a place before a row, whatever its value. */
  lastChange(place: Place, before: ValueIndex): Change | null {
    const changes = this.changesAt(place);
    return changes[countBefore(changes.length, (at) => changes[at].row < before) - 1] ?? null;
  }

  /** @param value - the row of what was read there at the row `at`; −1 if only the last write is wanted */
  writerOf(place: Place, at: ValueIndex, value: ValueIndex = at): Writer {
    const [keyed, other] = [this.#lastOfClass(place, at, value), this.#lastUnkeyed(place, at)];
    const change = other !== null && other.row > (keyed?.row ?? -1) ? other : keyed;
    const doubt = this.doubtAfter(place, change?.row ?? this.#log.rowsOfObject(place.owner)[0] ?? -1, at);
    if (doubt !== null) return { kind: 'unknown', change, doubt };
    if (change === null) return { kind: 'none' };
    if (change === other) return { kind: 'moved', change };
    if (value < 0 || this.hasWritten(change, value)) return { kind: 'recorded', change };
    // A text can be masked at one spot and not at another.
    const isMasked = [value, change.value].some((row) => this.#log.shapeOf(row) === 'masked');
    return isMasked ? { kind: 'unknown', change, doubt: value } : { kind: 'outside', change };
  }

  /** Whether a read has seen what a change has left. */
  hasWritten({ kind, value }: Change, read: ValueIndex): boolean {
    const log = this.#log;
    const { role, key } = log.spotOf(read);
    if (role === 'call' && key === 'has') return log.previewOf(read) === String(kind !== 'delete');
    if (role === 'call' && isUpsert(key) && kind === 'delete') return true;
    return kind === 'delete' ? log.previewOf(read) === 'undefined' : log.isSame(value, read);
  }

  /** A write between two rows that may have hit the place: its row, −1 for a gap, or null if there is none. */
  doubtAfter({ key, owner }: Place, from: ValueIndex, to: ValueIndex): ValueIndex | null {
    const log = this.#log;
    const thread = log.threadOf(to);
    const [fromNs, toNs] = [from < 0 ? 0 : log.rows.timeNs.at(from), log.rows.timeNs.at(to)];
    if (log.trace.threads[thread].gaps.some((gap) => gap.fromNs <= toNs && gap.toNs > fromNs)) return -1;
    const shape = log.shapeOf(log.rowsOfObject(owner)[0] ?? to);
    // A read that finds a value shows that it was not deleted.
    const isFound = log.spotOf(to).role === 'field' && log.previewOf(to) !== 'undefined' && placeAt(log, to)?.key === key;
    const ofFields = [key, 'field', ...(isFound ? [] : ['delete']), ...(shape === 'array' && isElement(key) ? ['array', '.length'] : [])];
    const keys = key[0] === '=' ? ['entry'] : key[0] === '.' && !isPrivate(log.spotOf(to), key) ? ofFields : [key];
    const last = keys.map((each) => {
      const doubts = this.#doubts.get(`${thread} ${each}`) ?? [];
      return doubts[countBefore(doubts.length, (at) => doubts[at] < to) - 1] ?? -1;
    });
    return Math.max(...last) > from ? Math.max(...last) : null;
  }

  #lastOfClass(place: Place, at: ValueIndex, read: ValueIndex): Change | null {
    const spot = this.#log.spotOf(read < 0 ? at : read);
    const isOfClass = ({ block, file }: Spot): boolean => block === spot.block && file === spot.file;
    let change = this.lastChange(place, at);
    while (change !== null && isPrivate(spot, place.key) && !isOfClass(this.#log.spotOf(change.row)))
      change = this.lastChange(place, change.row);
    return change;
  }

  /** `push` leaves the elements that exist as they are. */
  #lastUnkeyed(place: Place, before: ValueIndex): Change | null {
    const last = this.lastChange({ owner: place.owner, key: anyKey }, before);
    if (place.key[0] === '.' && !isElement(place.key))
      return (
        this.changesAt({ ...place, key: anyKey }).findLast(
          (each) => each.row < before && ['', 'assign'].includes(this.#log.spotOf(each.row).method),
        ) ?? null
      );
    if (this.lastChange(place, before) !== null && place.key !== '.length') return last;
    const pushed = this.lastChange({ owner: place.owner, key: 'end' }, before);
    return (pushed?.row ?? -1) > (last?.row ?? -1) ? pushed : last;
  }
}

/** Whether the methods of an array can change it. */
function isElement(key: string): boolean {
  return /^\.(?:\d+|length)$/.test(key);
}

/** Whether the spot uses the private field with this key, which no computed key can reach. */
function isPrivate(spot: Spot, key: string): boolean {
  return spot.block !== 0 && key === `.${spot.key}` && key[1] === '#';
}
