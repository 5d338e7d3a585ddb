// Works out what a test would have given if it had read the write of the other call.
//
//     const left = await stockOf(id);     has read 1; the other call writes 0
//     if (left < wanted) return;          was 1 < 1, and would be 0 < 1
//
// The new value is passed along the path of the old one from the read to the condition, through copies, fields and formulas. Any other
// step makes the result unknown.

import { evaluateFormula, type Term, termOfToken, textToken, unknownTerm } from '../../../model/facts/formulas.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { type Change, placeAt } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import type { SliceNode } from '../slice/slicer.ts';
import { membersOf } from './overlaps.ts';

interface Value {
  readonly term: Term;
  /** A row that has this value; −1 if there is none. */
  readonly row: ValueIndex;
}

const unknown: Value = { term: unknownTerm, row: -1 };

/**
 * Whether a guard would have had the other result after `write`. `read` is a node in the slice of that guard. Returns false if the values
 * don't prove it.
 */
export function wouldDecideOtherwise(log: ValueLog, read: SliceNode, write: Change): boolean {
  let value = valueAfter(log, read.row, write);
  let last = read.row;
  for (let node = read.parent; node !== undefined && value.term !== unknownTerm; node = node.parent) {
    if (log.shapeOf(node.row) === 'promise' && !log.isSame(node.row, last)) continue;
    value = replace(log, node.row, last, value);
    last = node.row;
  }
  const before = termAt(log, last);
  return value.term !== unknownTerm && before !== unknownTerm && Boolean(value.term) !== Boolean(before);
}

function valueAfter(log: ValueLog, read: ValueIndex, { kind, value }: Change): Value {
  const { role, key } = log.spotOf(read);
  if (role === 'call' && key === 'has') return { term: kind !== 'delete', row: -1 };
  return kind === 'delete' ? { term: undefined, row: -1 } : valueAt(log, value);
}

/** Returns the value that `row` would have if `input` had `value`. */
function replace(log: ValueLog, row: ValueIndex, input: ValueIndex, value: Value): Value {
  const { formula, holder, memberKey, role } = log.spotOf(row);
  if (formula !== '') return { term: reevaluate(log, row, input, value.term), row: -1 };
  if (log.isSame(row, input)) return value;
  const isCopy = log.objectOf(row) !== 0 && log.rows.preview[row] === log.rows.preview[input];
  if (isCopy) return value;
  if (log.operandAt(row, holder) !== input) return unknown;
  const key = role === 'field' ? placeAt(log, row)?.key : `.${memberKey}`;
  return valueAt(log, membersOf(log, value.row).get(key ?? '') ?? -1);
}

function reevaluate(log: ValueLog, row: ValueIndex, input: ValueIndex, term: Term): Term {
  const { formula, siblings } = log.spotOf(row);
  const recorded = (index: number): Term => termAt(log, log.operandAt(row, index));
  // Two texts can have one hash, and a preview can be cut.
  if (evaluateFormula(formula, recorded) !== termAt(log, row)) return unknownTerm;
  const changed = log.spotOf(input);
  // The same variable can stand twice, as in `age < 0 || age > 9`.
  const isChanged = (index: number): boolean =>
    index === changed.index || (siblings[index]?.name === changed.name && !changed.name.includes('…'));
  return evaluateFormula(formula, (index) => (isChanged(index) ? term : recorded(index)));
}

function valueAt(log: ValueLog, row: ValueIndex): Value {
  return { term: termAt(log, row), row };
}

export function termAt(log: ValueLog, row: ValueIndex): Term {
  if (row < 0 || !log.hasValue(row)) return unknownTerm;
  if (log.objectOf(row) !== 0) return `object ${log.objectOf(row)}`;
  const preview = log.previewOf(row);
  return termOfToken(preview.startsWith("'") ? textToken(preview.slice(1, -1)) : preview);
}
