// Takes one step back from a value, by the kind of its expression.

import { assertUnreachable } from '../../../model/assertUnreachable.ts';
import { mask } from '../../../model/texts/secrets.ts';
import type { Spot, ValueIndex } from '../../../model/trace/values.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { placeAt } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { followItem, followMember, followParameter, followPattern } from './bindings.ts';
import { inputsOf, isInstance, isSpread } from './operands.ts';
import { followCondition, followPlace } from './reads.ts';
import { followAwaited, followCall, followObject, followResult, followYield } from './results.ts';
import type { Criterion, Slicer } from './slicer.ts';

export function followRow(log: ValueLog, criterion: Criterion, slicer: Slicer): void {
  const { role, memberKey, use } = log.spotOf(criterion.row);
  if (use === 'returned' || use === 'thrown') followCondition(log, criterion.row, slicer);
  switch (role) {
    case 'variable':
    case 'field':
      return followRead(log, criterion, slicer);
    case 'call':
      return placeAt(log, criterion.row) === null ? followCall(log, criterion, slicer) : followRead(log, criterion, slicer);
    case 'await':
      return followAwaited(log, criterion, slicer);
    case 'parameter':
      return followParameter(log, criterion, slicer);
    case 'item':
      return followItem(log, criterion, slicer);
    case 'declaration':
    case 'setVariable':
      return memberKey === '' ? followOperands(log, criterion, slicer) : followPattern(log, criterion, slicer);
    case 'setField':
    case 'literal':
      return followOperands(log, criterion, slicer);
    case 'computed':
      return followYield(log, criterion, slicer) ? undefined : followOperands(log, criterion, slicer);
    case 'import':
      return followImport(log, criterion, slicer);
    case 'this':
    case 'caught':
      return void followObject(log, criterion.row, slicer);
    case 'enter':
    case 'exit':
    case 'statement':
    case 'pass':
    case 'deleteField':
      return;
    default:
      assertUnreachable(role);
  }
}

function followRead(log: ValueLog, criterion: Criterion, slicer: Slicer): void {
  const { row } = criterion;
  const [spot, place] = [log.spotOf(row), placeAt(log, row)];
  const [holder, key] = [log.operandAt(row, spot.holder), log.operandAt(row, spot.keySpot)];
  slicer.depend(key, 'address');
  if (spot.role === 'field' && followResult(log, row, slicer)) return;
  if (spot.role !== 'variable') return followMember(log, criterion, holder, place?.key, slicer);
  if ((place !== null && followPlace(log, criterion, place, slicer)) || log.objectOf(row) !== 0)
    return void (place ?? followObject(log, row, slicer));
  slicer.step({ type: 'unwritten', kind: spot.block === 0 ? 'constant' : 'unknown', from: row });
}

function followOperands(log: ValueLog, { row, subject, asOf, sought }: Criterion, slicer: Slicer): void {
  const { role, use, holder, keySpot, isDerived, first } = log.spotOf(row);
  const operands = inputsOf(log, row).filter((each) => log.spotOf(each).index !== holder && log.spotOf(each).index !== keySpot);
  // The value of `count++` is the one before its write.
  const used = operands.flatMap((each) => (log.spotOf(each).role.startsWith('set') ? inputsOf(log, each) : [each]));
  const isMaskedCopy = (each: ValueIndex): boolean =>
    role !== 'computed' &&
    role !== 'literal' &&
    operands.length === 1 &&
    [each, row].some((one) => log.previewOf(one).startsWith(`'${mask}`));
  const same = isDerived ? undefined : [...used, ...operands].findLast((each) => log.isSame(each, row) || isMaskedCopy(each));
  const isMade = role === 'literal' && log.objectOf(row) !== 0;
  if (same !== undefined) slicer.copy(same);
  else if (isMade || operands.length === 0) {
    // The step about an assignment has its value already.
    const isTold = subject === row && role.startsWith('set');
    const isMinor = log.spotOf(subject).line === log.spotOf(row).line;
    if (!isTold && log.shapeOf(row) !== 'function')
      slicer.step({ type: isMade ? 'created' : 'literal', kind: 'constant', from: row, isMinor });
  } else if (use !== 'tested')
    slicer.step({ type: 'computed', kind: 'computed', from: row, operands: used, isMinor: /^(?:true|false)$/.test(log.previewOf(row)) });
  // The old value of `a.b += 1` has no row if `b` is a getter.
  if (holder >= first) slicer.depend(log.operandAt(row, holder), 'address', { asOf: -1, sought });
  if (isMade && asOf < 0 && sought === null) return;
  const asOfOperand = (each: ValueIndex): ValueIndex => (isSpread(log, each) ? each : isInstance(log, each) ? -1 : asOf);
  for (const each of operands)
    if (each !== same) slicer.depend(each, same === undefined ? 'data' : 'address', isMade ? { asOf: asOfOperand(each) } : {});
}

/** No record says which variable of which file an import stands for. */
function followImport(log: ValueLog, { row }: Criterion, slicer: Slicer): void {
  if (followObject(log, row, slicer) || log.objectOf(row) !== 0) return;
  const writes = topLevelWritesOf(log).get(log.spotOf(row).key) ?? [];
  const isEarlier = (each: ValueIndex): boolean => each < row && log.threadOf(each) === log.threadOf(row);
  const last = Math.max(-1, ...writes.map((spot) => log.rowsOfSpot(spot).findLast(isEarlier) ?? -1));
  if (!log.isSame(last, row)) return slicer.step({ type: 'import', kind: 'outside', from: row, isMinor: true });
  slicer.step({ type: 'import', kind: 'presumed', from: last, isMinor: true });
  slicer.depend(last, 'data');
}

/** By name: the spots that write a variable at the top level of a file. */
const topLevelWritesOf = oncePerTrace(({ recorded: { spots } }: ValueLog) => {
  const isWrite = ({ role, block }: Spot): boolean => block === 1 && (role === 'declaration' || role === 'setVariable');
  return Map.groupBy(
    [...spots.keys()].filter((spot) => isWrite(spots[spot])),
    (spot) => spots[spot].key,
  );
});
