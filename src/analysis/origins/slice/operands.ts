// The values that go into an expression or a call.

import { shapeCode } from '../../../model/codes.ts';
import { lastName } from '../../../model/facts/sites.ts';
import type { FrameIndex, ValueIndex } from '../../../model/trace/values.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import type { ValueLog } from '../../values/valueLog.ts';

/** The operands that are data. */
export function inputsOf(log: ValueLog, row: ValueIndex): readonly ValueIndex[] {
  // In `store.get(key).catch(…)`, the probe can read only a real map. A receiver that has given a result was not undefined.
  const isUnread = (each: ValueIndex): boolean =>
    log.spotOf(each).use === 'holder' && log.previewOf(each) === 'undefined' && log.previewOf(row) !== 'undefined';
  return log.outermost(log.operandsOf(row)).filter((each) => log.shapeOf(each) !== 'function' && !isUnread(each));
}

/** The values of a statement that are evaluated up to a row, and wait to be used: the receiver and the arguments of a call. */
export function pendingAt(log: ValueLog, row: ValueIndex): readonly ValueIndex[] {
  const { use, callFirst } = log.spotOf(row);
  const rows = log.rowsOfStatement(log.statementOf(row)).filter((each) => each <= row);
  return log.outermost(use === 'argument' ? rows.filter((each) => log.spotOf(each).index >= callFirst) : rows);
}

export function argumentsAmong(log: ValueLog, rows: readonly ValueIndex[]): readonly ValueIndex[] {
  return rows.filter((each) => log.spotOf(each).use === 'argument' && log.shapeOf(each) !== 'function');
}

/** Whether an object literal or an array copies the members of the value. */
export function isSpread(log: ValueLog, row: ValueIndex): boolean {
  const { use, index, siblings } = log.spotOf(row);
  return use === 'operand' && siblings.find((each) => each.index > index && each.first <= index)?.role === 'literal';
}

/** Whether the value is an instance of a class other than a collection. Its fields are mostly its own business. */
export function isInstance(log: ValueLog, row: ValueIndex): boolean {
  return log.shapeOf(row) === 'object' && !log.previewOf(row).startsWith('{');
}

/** The receiver of a method, unless it is a collection. */
export function isService(log: ValueLog, row: ValueIndex): boolean {
  return log.spotOf(row).use === 'holder' && (log.shapeOf(row) === 'object' || log.shapeOf(row) === 'function');
}

/**
 * Whether what the source calls or reads has the name of the function of a frame, and no function of that name was handed to other code.
 * Otherwise, code such as `emit` or `bind` can be in between.
 */
export function callsDirectly(log: ValueLog, name: string, frame: FrameIndex): boolean {
  return name !== '' && name === lastName(log.functionOf(frame).name) && !handedOutOf(log).has(`ƒ ${name}`);
}

/** By the preview of a function: the last row at which it was an argument or the receiver of a method. O(values). */
export const handedOutOf: (log: ValueLog) => ReadonlyMap<string, ValueIndex> = oncePerTrace((log: ValueLog) => {
  const previews = new Map<string, ValueIndex>();
  for (let row = 0; row < log.rows.count; row++)
    if (log.rows.shape[row] === shapeCode.function && ['argument', 'holder'].includes(log.spotOf(row).use))
      previews.set(log.previewOf(row), row);
  return previews;
});
