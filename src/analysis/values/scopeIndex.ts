// The rows of each variable, by the call or the pass through a loop that has declared it.

import { shapeCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { FrameIndex, ValueIndex } from '../../model/trace/values.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { placeOfVariable } from './places.ts';
import { RowGroups } from './rowGroups.ts';
import type { ValueLog } from './valueLog.ts';

interface CallRows {
  /** For each loop, in the order of the source: the starts of its passes. */
  readonly loops: readonly (readonly ValueIndex[])[];
  /** By name: the reads of `this`, of imports and of globals. */
  readonly undeclared: ReadonlyMap<string, readonly ValueIndex[]>;
}

/** O(values) once per trace. */
export const scopeIndexOf: (log: ValueLog) => ScopeIndex = oncePerTrace((log: ValueLog) => new ScopeIndex(log));

/** Fewer rows are grouped faster than a cache of all calls grows. */
const minCachedRows = 64;

class ScopeIndex {
  readonly #log: ValueLog;
  readonly #byScope: RowGroups;
  /** By spot: the key of its variable's place. */
  readonly #keys: string[] = [];
  readonly #variables = new Map<number, ReadonlyMap<string, readonly ValueIndex[]>>();
  readonly #calls = new Map<FrameIndex, CallRows>();

  constructor(log: ValueLog) {
    const { rows, ownerCount } = log.recorded;
    this.#log = log;
    this.#byScope = new RowGroups(rows.count, ownerCount, (row) => (rows.shape[row] === shapeCode.missed ? -1 : rows.scope[row] || -1));
  }

  /** The `enter` or `pass` of a scope; −1 if it has no record. */
  startOf(scope: number): ValueIndex {
    const [first = -1] = this.#byScope.of(scope);
    return first >= 0 && this.#log.isStep(first) ? first : -1;
  }

  /** By the key of its place: the reads and writes of a variable. */
  variablesOf(scope: number): ReadonlyMap<string, readonly ValueIndex[]> {
    const [log, rows] = [this.#log, this.#byScope.of(scope)];
    const group = (): ReadonlyMap<string, readonly ValueIndex[]> => {
      const variables = new Map<string, ValueIndex[]>();
      for (const row of rows) {
        if (log.isStep(row)) continue;
        this.#keys[log.rows.spot[row]] ??= placeOfVariable(log.spotOf(row), scope).key;
        entryOf(variables, this.#keys[log.rows.spot[row]], () => []).push(row);
      }
      return variables;
    };
    return rows.length < minCachedRows ? group() : entryOf(this.#variables, scope, group);
  }

  rowsOfCall(frame: FrameIndex): CallRows {
    const [log, known] = [this.#log, this.#calls.get(frame)];
    if (known !== undefined) return known;
    const [passes, undeclared] = [[] as ValueIndex[][], new Map<string, ValueIndex[]>()];
    let count = 0;
    for (let row = log.frames.first[frame]; row >= 0; row = log.next[row], count++) {
      const { role, index, name, block } = log.spotOf(row);
      if (role === 'this' || role === 'import' || (role === 'variable' && block === 0)) entryOf(undeclared, name, () => []).push(row);
      if (role !== 'pass') continue;
      passes[index] ??= [];
      passes[index].push(row);
    }
    const found = { loops: passes.filter(Boolean), undeclared };
    if (count >= minCachedRows) this.#calls.set(frame, found);
    return found;
  }
}
