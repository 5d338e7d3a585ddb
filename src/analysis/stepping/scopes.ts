// The variables that are visible in a call, with their values at a moment.

import type { Spot, ValueIndex } from '../../model/trace/values.ts';
import { topLevelName } from '../../model/userCode.ts';
import type { Place } from '../values/places.ts';
import { scopeIndexOf } from '../values/scopeIndex.ts';
import type { ValueLog } from '../values/valueLog.ts';
import { variableWrites } from '../values/writers.ts';
import { lossBetween, type Moment, type NamedValue } from './moment.ts';
import { countUpTo, lastUpTo } from './positions.ts';

export interface Scope {
  /** `outside`: the imports and globals that the call has read. */
  readonly kind: 'local' | 'closure' | 'module' | 'outside';
  /** Of its function. */
  readonly name: string;
  readonly variables: readonly NamedValue[];
}

/**
 * From the innermost scope outward.
 * @param row - the position within the call. For a caller, it lies before the moment
 * @param only - leaves out the variables with other names
 */
export function* scopesAt(moment: Moment, row: ValueIndex, only?: string): Generator<Scope> {
  const { log } = moment;
  const undeclared = undeclaredValues(moment, row, only);
  for (let [within, at] = [row, log.spotOf(row)]; within >= 0;) {
    const frame = log.rows.frame[within];
    const start = log.functionOf(frame);
    const variables = variablesOf(moment, within, at, only);
    if (within === row) variables.push(...undeclared.filter(({ name }) => name === 'this'));
    yield { kind: start.name === topLevelName ? 'module' : within === row ? 'local' : 'closure', name: start.name, variables };
    const outer = scopeIndexOf(log).startOf(log.frames.outerScope[frame]);
    [within, at] = [outer < log.frames.first[frame] ? outer : -1, start];
  }
  yield { kind: 'outside', name: '', variables: undeclared.filter(({ name }) => name !== 'this') };
}

/** Of several variables with one name, that of the innermost block. */
function variablesOf(moment: Moment, within: ValueIndex, at: Spot, only: string | undefined): NamedValue[] {
  const { log, now } = moment;
  const { siblings } = log.spotOf(within);
  const visible = new Map<string, NamedValue>();
  for (const owner of openScopes(log, within))
    for (const [key, rows] of scopeIndexOf(log).variablesOf(owner)) {
      const { key: name, block } = log.spotOf(rows[0]);
      if (rows[0] > now || (only ?? name) !== name || !isInBlock(siblings, block, at)) continue;
      if (at.siblings !== siblings && usesOuter(at, name, block)) continue;
      const other = visible.get(name);
      if (other === undefined || log.spotOf(other.row).block < block) visible.set(name, variableAt(moment, { owner, key }, rows));
    }
  return [...visible.values()];
}

/** A function that uses an outer variable of the same name is not within the block. */
function usesOuter({ siblings }: Spot, name: string, block: number): boolean {
  return siblings.some((spot) => spot.key === name && spot.block > 0 && spot.block < block);
}

/** The scope of a call, and the last pass of each loop, unless a loop around it has started another pass since. */
function openScopes(log: ValueLog, row: ValueIndex): readonly number[] {
  const frame = log.rows.frame[row];
  const starts = [log.frames.first[frame]];
  for (const passes of scopeIndexOf(log).rowsOfCall(frame).loops) {
    const pass = lastUpTo(passes, row);
    if (pass > starts.at(-1)! && log.spotOf(row).role !== 'exit') starts.push(pass);
  }
  return starts.filter((start) => log.isStep(start)).map((start) => log.rows.scope[start]);
}

function variableAt({ log, now, freshFrom }: Moment, place: Place, rows: readonly ValueIndex[]): NamedValue {
  const count = countUpTo(rows, now);
  const [row, next] = [rows[count - 1], rows.at(count)];
  const differs = row < freshFrom && next !== undefined && !variableWrites.has(log.spotOf(next).role) && !log.isSame(row, next);
  const doubt = lossBetween(log, place, row, now) ?? (differs && lossBetween(log, place, now, next) === null ? 'outside' : null);
  return { name: log.spotOf(row).key, place, row, part: null, doubt };
}

/** `this` is the same throughout a call, so a later read tells it too. */
function undeclaredValues({ log, now, freshFrom }: Moment, within: ValueIndex, only: string | undefined): readonly NamedValue[] {
  const values: NamedValue[] = [];
  for (const [name, rows] of scopeIndexOf(log).rowsOfCall(log.rows.frame[within]).undeclared) {
    const row = name === 'this' ? rows[0] : lastUpTo(rows, now);
    const doubt = name === 'this' || row >= freshFrom ? null : 'old';
    if (row >= 0 && (only ?? name) === name) values.push({ name, place: null, row, part: null, doubt });
  }
  return values;
}

/** @param spots - those of the function that contains the block. `at` is one of them, or the start of an inner function */
function isInBlock(spots: readonly Spot[], block: number, at: Spot): boolean {
  const declaration = spots.find((spot) => spot.block === block && spot.toLine > 0);
  if (declaration?.file !== at.file) return true;
  const { fromLine, fromColumn, toLine, toColumn } = declaration;
  return (at.line - fromLine || at.column - fromColumn) >= 0 && (at.line - toLine || at.column - toColumn) <= 0;
}
