// Finds why a statement has run: the error of its `catch`, the test before it, or the variable through which its function was called.

import type { ValueIndex } from '../../../model/trace/values.ts';
import { topLevelName } from '../../../model/userCode.ts';
import { placeAt } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { writersOf } from '../../values/writers.ts';
import { conditionOf } from './reads.ts';

export interface Reason {
  readonly type: 'caught' | 'tested' | 'calledThrough';
  readonly row: ValueIndex;
}

const maxCallers = 4;
const maxScannedRows = 200;

/** The nearest one of each type, in the call of the row and in its callers. */
export function reasonsOf(log: ValueLog, start: ValueIndex): readonly Reason[] {
  const found: Reason[] = [];
  const add = (type: Reason['type'], row: ValueIndex): void => {
    if (row >= 0 && !found.some((each) => each.type === type)) found.push({ type, row });
  };
  for (let row = start, depth = 0; row >= 0 && depth < maxCallers; depth++) {
    add('caught', errorAround(log, row));
    add('tested', conditionOf(log, row));
    // A file that has failed to load has no end, so it would seem to be the caller of those after it.
    if (log.functionOf(log.rows.frame[row]).name === topLevelName) break;
    row = log.frames.calledAt[log.rows.frame[row]];
    if (row >= 0) add('calledThrough', calleeAt(log, row));
  }
  return found;
}

function errorAround(log: ValueLog, start: ValueIndex): ValueIndex {
  const { line, column } = log.spotOf(start);
  for (let row = start, count = 0; row >= 0 && count < maxScannedRows; row = log.rows.previous[row], count++) {
    const { role, fromLine, fromColumn, toLine, toColumn } = log.spotOf(row);
    if (role === 'caught' && (line - fromLine || column - fromColumn) >= 0 && (toLine - line || toColumn - column) >= 0) return row;
  }
  return -1;
}

/** `last`: the last row before a call. Returns the read of `next` in `next(a)`, or the last write of the field in `this.onEnd(a)`. */
function calleeAt(log: ValueLog, last: ValueIndex): ValueIndex {
  const { use, callFirst, callee } = log.spotOf(last);
  const operands = use === 'argument' ? log.outermost([...log.operandsOf(last, callFirst), last]) : [last];
  const { role, use: firstUse, siblings, index } = log.spotOf(operands[0]);
  const isVariable = role === 'variable' && firstUse === 'operand' && log.shapeOf(operands[0]) === 'function';
  const key = callee || siblings.find((each) => each.role === 'call' && each.holder === index)?.key;
  const field = firstUse === 'holder' && key ? { owner: log.objectOf(operands[0]), key: `.${key}` } : null;
  const place = isVariable ? placeAt(log, operands[0]) : field;
  const change = place && writersOf(log).lastChange(place, last);
  // A module sets its functions once, while it loads.
  const isCallback = change?.kind === 'set' && log.functionOf(log.rows.frame[change.row]).name !== topLevelName;
  if (isVariable) return isCallback ? operands[0] : -1;
  return isCallback && log.shapeOf(change.value) === 'function' ? change.row : -1;
}
