// Follows a value that code without records has produced: to an equal value that the user's code has handed out, and to the calls that
// can have changed the object that it came from. Both links are presumed, and say so.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import type { Change } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { argumentsAmong, inputsOf } from './operands.ts';
import type { OriginLink, Read, Slicer } from './slicer.ts';

/** A shorter value is too often equal by chance. */
const minPreviewLength = 10;
const maxScannedRows = 2000;
/** Of the uses of an object or a key, so many of the last are searched for calls. */
const maxScannedUses = 50_000;
/** So many calls on each side of a read count as the changes of what it has read. */
const maxNeighbors = 64;

/** The last row before this one that has passed, returned, yielded or stored an equal value, which may be a copy; −1 if there is none. */
export function equalBefore(log: ValueLog, row: ValueIndex, accepts: (row: ValueIndex) => boolean = () => true): ValueIndex {
  const { timeNs, identity, preview } = log.rows;
  if (log.previewOf(row).length < minPreviewLength || !/^(?:['[{\d]|string\()/.test(log.previewOf(row))) return -1;
  const seen = log.rowsOfObject(log.objectOf(row))[0] ?? row;
  const equal = log.rowsOfPreview(preview[row]);
  const position = countBefore(equal.length, (each) => equal[each] < seen);
  let found = -1;
  for (const each of equal.subarray(Math.max(0, position - maxScannedRows), position + maxScannedRows)) {
    const { use, role } = log.spotOf(each);
    if (use !== 'argument' && use !== 'returned' && use !== 'yielded' && use !== 'member' && role !== 'setField') continue;
    const isEarlier = log.threadOf(each) === log.threadOf(row) ? each < seen : timeNs.at(each) < timeNs.at(seen);
    const isEqual = log.objectOf(row) !== 0 || identity[each] === identity[row];
    if (isEarlier && isEqual && (found < 0 || timeNs.at(each) >= timeNs.at(found)) && accepts(each)) found = each;
  }
  return found;
}

/** @returns whether there is an equal value */
export function followEqual(log: ValueLog, row: ValueIndex, slicer: Slicer): boolean {
  // If this spot has given the value before, it can have given it to that code as well.
  const earlier = log.rowsOfPreview(log.rows.preview[row]).subarray(0, maxScannedRows);
  const equal = earlier.some((each) => each < row && log.rows.spot[each] === log.rows.spot[row]) ? -1 : equalBefore(log, row);
  if (equal < 0 || log.statementOf(equal) === log.statementOf(row)) return false;
  slicer.step({ type: 'equalOutside', kind: 'presumed', from: equal, to: row });
  slicer.handover({ use: row, origin: equal });
  slicer.depend(equal, 'data');
  return true;
}

/** The call that gets a receiver or an argument, if it is made only for its effect and is not one of the user's functions; otherwise −1. */
function effectOf(log: ValueLog, use: ValueIndex): ValueIndex {
  const { index, use: how } = log.spotOf(use);
  if (how !== 'holder' && how !== 'argument') return -1;
  const call = log.rowsOfStatement(use).find((each) => log.spotOf(each).first <= index && log.spotOf(each).index > index) ?? -1;
  if (call < 0 || log.spotOf(call).role !== 'call' || isOwnCall(log, call)) return -1;
  const { siblings, index: own, use: result, name } = log.spotOf(call);
  const isDropped = (result === 'awaited' && (how === 'holder' || log.objectOf(use) === 0) ? siblings[own + 1]?.use : result) === 'dropped';
  return isDropped && !name.startsWith('console.') ? call : -1;
}

/** A package can call back, but then not with the first argument that it was given. */
function isOwnCall(log: ValueLog, call: ValueIndex): boolean {
  const [callee = -1] = log.calleesAfter(log.rows.previous[call]);
  const first = log.operandAt(call, log.spotOf(call).keySpot);
  return callee >= 0 && (first < 0 || /[\w$]$/.test(log.functionOf(callee).name) || log.isSame(log.parametersOf(callee)[0] ?? -1, first));
}

/** A call as a change of state outside the user's code. With a primitive and a further argument, the first is presumed to be its key. */
export function changeByCall(log: ValueLog, call: ValueIndex): Change {
  const last = log.operandsOf(call).findLast((each) => log.spotOf(each).use === 'argument') ?? -1;
  const hasKey = last >= 0 && (log.spotOf(last).position > 1 || log.spotOf(call).endsWithText);
  return { row: call, kind: 'other', key: hasKey ? keyOf(log, log.operandAt(call, log.spotOf(call).keySpot)) : '', value: last };
}

function keyOf(log: ValueLog, row: ValueIndex): string {
  return row < 0 || log.objectOf(row) !== 0 ? '' : `${log.rows.preview[row]} ${log.rows.identity[row]}`;
}

/** By the state that they have got: the calls for an effect, and the same by their key. */
const effectsByState = oncePerTrace((_: ValueLog) => new Map<string, { all: readonly Change[]; byKey: Map<string, Change[]> }>());

/** `key`: empty for the calls with any key. */
function effectsOn(
  log: ValueLog,
  state: string,
  findCalls: () => readonly ValueIndex[],
  until: ValueIndex,
  key: string,
): readonly Change[] {
  const { all, byKey } = entryOf(effectsByState(log), state, () => {
    const changes = [...new Set(findCalls())].flatMap((call) => (call < 0 ? [] : changeByCall(log, call)));
    return { all: changes, byKey: Map.groupBy(changes, (change) => change.key) };
  });
  const around = (changes: readonly Change[] = []): readonly Change[] => {
    const position = countBefore(changes.length, (each) => changes[each].row < until);
    return changes.slice(Math.max(0, position - maxNeighbors), position + maxNeighbors);
  };
  if (key === '') return around(all);
  // The only argument of `cache.delete(key)` is a key too, if it has once been this one.
  const [others, isWithKey] = [around(byKey.get('')), ({ value }: Change): boolean => keyOf(log, value) === key];
  const keyed = new Set(others.filter(isWithKey).map(({ row }) => log.rows.spot[row]));
  const matching = others.filter((each) => isWithKey(each) || !keyed.has(log.rows.spot[each.row]));
  return [...around(byKey.get(key)), ...matching].sort((a, b) => a.row - b.row);
}

/** For `readFile(path)` and `get(atom)`: the calls for an effect that had the same receiver and first argument, and a further one. */
export function followKey(log: ValueLog, call: ValueIndex, until: ValueIndex, slicer: Slicer): void {
  const key = log.operandAt(call, log.spotOf(call).keySpot);
  if (key < 0 || log.previewOf(key).length < minPreviewLength) return;
  const receiverOf = (each: ValueIndex): number => log.objectOf(log.operandAt(each, log.spotOf(each).holder));
  const state = `key ${receiverOf(call)} ${log.objectOf(key)} ${keyOf(log, key)}`;
  const findCalls = (): readonly ValueIndex[] => {
    const uses = log.objectOf(key) === 0 ? log.rowsOfPreview(log.rows.preview[key]) : log.rowsOfObject(log.objectOf(key));
    const keys = uses.subarray(-maxScannedUses).filter((use) => log.spotOf(use).position === 1 && log.isSame(use, key));
    const calls = Array.from(keys, (use) => effectOf(log, use)).filter((each) => each >= 0 && receiverOf(each) === receiverOf(call));
    return calls.filter((each) => argumentsAmong(log, inputsOf(log, each)).length > 1);
  };
  followCalls(log, { row: until, state, changes: effectsOn(log, state, findCalls, call, '') }, { given: 'key', to: call }, slicer);
}

/** For `cache.get(key)`, these are calls such as `cache.set(key, value)` and `clear(cache)`, except those with another key. */
export function followEffects(log: ValueLog, object: ValueIndex, until: ValueIndex, keyRow: ValueIndex, slicer: Slicer): void {
  const [owner, key] = [log.objectOf(object), keyOf(log, keyRow)];
  const findCalls = (): readonly ValueIndex[] => Array.from(log.rowsOfObject(owner).subarray(-maxScannedUses), (use) => effectOf(log, use));
  const changes = effectsOn(log, String(owner), findCalls, until, key);
  followCalls(log, { row: until, state: `package ${owner} ${key}`, changes }, { given: 'object', to: object }, slicer);
}

/** For `set(box, 'width', 4)`: the calls since the recorded write that got the object and the value, and so can have written it again. */
export function followRewrite(log: ValueLog, read: ValueIndex, owner: number, write: ValueIndex, slicer: Slicer): void {
  const uses = log.rowsOfObject(owner);
  const [start, end] = [write, read].map((row) => countBefore(uses.length, (each) => uses[each] <= row));
  const handed = uses.subarray(Math.max(start, end - maxNeighbors), end).filter((use) => log.spotOf(use).position === 1);
  const hasValue = (call: ValueIndex): boolean => argumentsAmong(log, inputsOf(log, call)).some((each) => log.isSame(each, read));
  const calls = Array.from(handed, (use) => effectOf(log, use)).filter((call) => call >= 0 && call < read && hasValue(call));
  if (calls.length > 0) addEffects(log, calls, { given: 'holder', to: read }, slicer);
}

type Given = Pick<Extract<OriginLink, { type: 'effects' }>, 'given' | 'to'>;

function followCalls(log: ValueLog, read: Omit<Read, 'of' | 'source'>, given: Given, slicer: Slicer): void {
  const earlier = read.changes.filter(({ row }) => row < read.row && log.statementOf(row) !== log.statementOf(read.row));
  slicer.read({ ...read, of: 'package', source: earlier.at(-1) });
  if (earlier.length > 0)
    addEffects(
      log,
      earlier.map(({ row }) => row),
      given,
      slicer,
    );
}

function addEffects(log: ValueLog, calls: readonly ValueIndex[], given: Given, slicer: Slicer): void {
  slicer.step({ type: 'effects', kind: 'presumed', from: calls.at(-1)!, calls, ...given });
  for (const each of argumentsAmong(log, inputsOf(log, calls.at(-1)!))) slicer.depend(each, 'data', { rank: 4 });
}
