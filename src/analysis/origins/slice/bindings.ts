// Follows what a parameter, a loop or a pattern has given a variable, and a member of an object that it was taken from.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { startedAt } from '../../values/callTree.ts';
import { isUserRow } from '../../values/packages.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { writersOf } from '../../values/writers.ts';
import { followCallback } from './arrivals.ts';
import { followResponse } from './messages.ts';
import { argumentsAmong, callsDirectly, inputsOf, isInstance, isService, pendingAt } from './operands.ts';
import { followEqual } from './outside.ts';
import { followElement, followPlace } from './reads.ts';
import { addClosure, followCall, followObject, maxCallbacks } from './results.ts';
import type { Criterion, Slicer } from './slicer.ts';

/** `key`: that of a `Place`. */
export function followMember(log: ValueLog, criterion: Criterion, holder: ValueIndex, key: string | undefined, slicer: Slicer): void {
  const { row } = criterion;
  const owner = log.objectOf(holder);
  if (holder < 0) return followCall(log, criterion, slicer);
  if (key === '.length' || key === '.size') return slicer.depend(holder, 'same', { asOf: row, sought: null });
  if (owner !== 0 && key !== undefined && followPlace(log, criterion, { owner, key }, slicer)) {
    // Of an object that a package has filled, its origin tells as much with `--deep` as without.
    const isFromPackage = isUserRow(log, row) && !isUserRow(log, writersOf(log).lastChange({ owner, key }, row)?.row ?? row);
    return slicer.depend(holder, isFromPackage ? 'same' : 'address', { asOf: -1, rank: 4 });
  }
  const isMoved = owner !== 0 && key !== undefined && writersOf(log).writerOf({ owner, key }, row).kind !== 'none';
  // Of an object that only a package has filled, its origin tells more.
  const isMixed =
    owner !== 0 &&
    key !== undefined &&
    writersOf(log)
      .changesOf(owner)
      .some(({ kind }) => kind === 'set');
  if (!followObject(log, row, slicer) && isMixed && !isMoved)
    slicer.step({ type: 'unwritten', kind: 'outside', from: row, to: row, isMinor: log.objectOf(row) !== 0 });
  slicer.depend(holder, 'same', { rank: 2, asOf: -1, sought: { key: isMoved && log.shapeOf(holder) === 'array' ? '' : (key ?? ''), row } });
}

export function followParameter(log: ValueLog, criterion: Criterion, slicer: Slicer): void {
  const { row } = criterion;
  const [frame, { position, memberKey }] = [log.rows.frame[row], log.spotOf(row)];
  const isCalled = log.frames.calledAt[frame] >= 0;
  const sought = memberKey === '' ? criterion.sought : { key: `.${memberKey}`, row };
  const asMember: Slicer = { ...slicer, depend: (each, dependence, more) => slicer.depend(each, dependence, { sought, ...more }) };
  if (!isCalled && (followObject(log, row, slicer) || followCallback(log, criterion, asMember))) return;
  // A callback belongs to its creator, but another call can have given it this argument.
  const hasPassed = isCalled && pendingAt(log, log.frames.calledAt[frame]).some((each) => log.isSame(each, row));
  const caller = hasPassed ? log.frames.calledAt[frame] : startedAt(log, frame);
  if (hasPassed) addClosure(log, caller, frame, slicer);
  const isResponse = !isCalled && caller >= 0 && log.previewOf(row).startsWith('IncomingMessage { statusCode');
  if (isResponse && followResponse(log, criterion, caller, asMember)) return;
  const pending = caller < 0 ? [] : pendingAt(log, caller);
  const passed = pending.filter((each) => log.spotOf(each).use === 'argument');
  const own = passed.find((each) => log.spotOf(each).position === position) ?? -1;
  const collection = pending.find((each) => log.spotOf(each).use === 'holder' && !isService(log, each)) ?? -1;
  const isDirect = isCalled && own >= 0 && callsDirectly(log, log.spotOf(own).callee, frame);
  const same = (isDirect ? [own] : [own, ...passed, ...forwardedAmong(log, pending)]).find((each) => log.isSame(each, row));
  if (same !== undefined && memberKey === '') return slicer[isDirect ? 'copy' : 'presume'](same, 'passed');
  if (memberKey !== '' && log.shapeOf(own) === 'object' && (isDirect || argumentsAmong(log, passed).length === 1))
    return followMember(log, criterion, own, memberKey === '…' ? undefined : `.${memberKey}`, slicer);
  if ((collection >= 0 && followElement(log, row, log.objectOf(collection), slicer)) || followObject(log, row, slicer)) return;
  if (own < 0 && collection < 0 && followEqual(log, row, slicer)) return;
  slicer.step({ type: 'argument', kind: 'argument', from: caller < 0 ? row : caller });
  const isRest = isRestParameter(log, row);
  for (const each of pending)
    if (!isService(log, each)) asMember.depend(each, isRest || each === collection || each === own ? 'data' : 'control');
    // A listener gets its arguments from its emitter, as the chunks of a response.
    else if (!isCalled) slicer.depend(each, 'data', { asOf: -1 });
}

const maxWrappers = 16;

/** For `f(...args)` and `f.apply(this, arguments)`: the arguments of the calls whose rest parameters or `arguments` are among the rows. */
function forwardedAmong(log: ValueLog, rows: readonly ValueIndex[], depth = 0): readonly ValueIndex[] {
  const lists = rows.map((each) => log.rowsOfObject(log.objectOf(each))[0] ?? -1);
  const list = lists.find((each) => each >= 0 && (log.spotOf(each).name === 'arguments' || isRestParameter(log, each))) ?? -1;
  const caller = list < 0 || depth === maxWrappers ? -1 : startedAt(log, log.rows.frame[list]);
  const pending = caller < 0 ? [] : pendingAt(log, caller);
  return caller < 0 ? [] : [...argumentsAmong(log, pending), ...forwardedAmong(log, pending, depth + 1)];
}

function isRestParameter(log: ValueLog, row: ValueIndex): boolean {
  return log.spotOf(row).role === 'parameter' && log.spotOf(row).memberKey === '…' && log.shapeOf(row) === 'array';
}

export function followItem(log: ValueLog, criterion: Criterion, slicer: Slicer): void {
  const { row } = criterion;
  const { first, holder, memberKey, siblings } = log.spotOf(row);
  const starts = log.rowsOfSpot(log.recorded.spots.lastIndexOf(siblings[first - 1], log.rows.spot[row]));
  const earlier = starts.subarray(
    0,
    countBefore(starts.length, (each) => starts[each] < row),
  );
  const loop = earlier.findLast((each) => log.rows.frame[each] === log.rows.frame[row]) ?? -1;
  const head = loop < 0 ? [] : log.outermost(log.rowsOfStatement(loop)).filter((each) => log.spotOf(each).use !== 'tested');
  const collection = head.find((each) => log.spotOf(each).index === holder) ?? -1;
  if (collection >= 0 && followElement(log, row, log.objectOf(collection), slicer)) return;
  const yielded = lastYieldBefore(log, row);
  if (log.isSame(yielded, row)) return slicer.presume(yielded, 'yielded');
  if (yielded >= 0) return followMember(log, criterion, yielded, `.${memberKey}`, slicer);
  if (
    !followObject(log, row, slicer) &&
    ((/^(?:array|set|map)$/.test(log.shapeOf(collection)) && log.objectOf(row) === 0) || !followEqual(log, row, slicer))
  )
    slicer.step({ type: 'loop', kind: 'constant', from: row });
  const results = [loop, ...head].flatMap((each) => (each < 0 ? [] : Array.from(log.calleesAfter(each), (frame) => log.resultOf(frame))));
  for (const each of [...head, ...results.slice(-maxCallbacks)])
    slicer.depend(each, 'data', { sought: criterion.sought ?? { key: '', row }, ...(isInstance(log, each) && { asOf: -1 }) });
}

/** Other calls can run between the `yield` of an async generator and the pass that gets its value. */
const maxRowsSinceYield = 200;

function lastYieldBefore(log: ValueLog, row: ValueIndex): ValueIndex {
  const own = log.rowsOfThread(log.threadOf(row));
  const member = ` ${log.spotOf(row).memberKey}: ${log.previewOf(row)}`;
  const end = countBefore(own.length, (index) => own[index] < row);
  const found = own
    .subarray(Math.max(0, end - maxRowsSinceYield), end)
    .filter((each) => log.spotOf(each).use === 'yielded' && (log.isSame(each, row) || log.previewOf(each).includes(member)));
  return found.every((each) => log.rows.frame[each] === log.rows.frame[found[0]]) ? (found.at(-1) ?? -1) : -1;
}

/** `const { total } = X`. If X is a call, it has no row of its own. */
export function followPattern(log: ValueLog, criterion: Criterion, slicer: Slicer): void {
  const { row } = criterion;
  const { holder, memberKey, first } = log.spotOf(row);
  const isSibling = (each: ValueIndex): boolean => log.spotOf(each).role === log.spotOf(row).role && log.spotOf(each).first === first;
  const start = log.operandsOf(row).find(isSibling) ?? row;
  const source = holder > 0 ? log.operandAt(row, holder) : log.resultOf(log.calleesAfter(log.rows.previous[start]).at(-1) ?? -1);
  if (source >= 0) return followMember(log, criterion, source, memberKey === '…' ? undefined : `.${memberKey}`, slicer);
  slicer.step({ type: 'computed', kind: 'computed', from: row, operands: inputsOf(log, start) });
  followObject(log, row, slicer);
  for (const each of inputsOf(log, start)) slicer.depend(each, 'data', { sought: { key: `.${memberKey}`, row } });
}
