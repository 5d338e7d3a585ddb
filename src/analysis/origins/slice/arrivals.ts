// Follows the result of an `await`, or the argument of a callback, along the recorded wakers and messages.

import { eventCode, taskCode } from '../../../model/codes.ts';
import type { EventIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { aggregateOfWait } from '../../../model/trace/taskHistory.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { aggregateModes } from '../../../model/vocabulary.ts';
import { exchangeOf } from '../../activities/httpExchanges.ts';
import { bySettle } from '../../attribution/answerCauses.ts';
import { commandOfWait } from '../../attribution/commandCalls.ts';
import { endedAt } from '../../attribution/commandFacts.ts';
import { endOfWait } from '../../attribution/libraryWaits.ts';
import { sendBehind } from '../../attribution/remoteOwners.ts';
import { arrivalsIn } from '../../blocks/arrivals.ts';
import { actorOf, pointOfEvent, waitBefore } from '../../blocks/blocks.ts';
import { findWaitCauses } from '../../blocks/waitCauses.ts';
import { activityOf } from '../../values/callTree.ts';
import { rowDuring } from '../../values/flows.ts';
import { missedStartOf } from '../../values/missedCalls.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { followCommand } from './commands.ts';
import { followMessage } from './messages.ts';
import { pendingAt } from './operands.ts';
import type { Criterion, Slicer } from './slicer.ts';

/** A client passes a response through many promises and streams of its own. */
const maxHops = 500;
const maxMembers = 200;

function waitOf({ trace, rows }: ValueLog, row: ValueIndex): WaitIndex {
  return rows.slice[row] < 0 ? -1 : waitBefore(trace, rows.slice[row]);
}

/** The events that have settled the members of the `Promise.all` whose result a row is. Empty for any other row. */
function membersOf(log: ValueLog, row: ValueIndex): readonly EventIndex[] {
  const [{ trace }, wait] = [log, waitOf(log, row)];
  const [aggregate, { firstMember, memberSettle, mode }] = [aggregateOfWait(trace, wait), trace.aggregates];
  if (aggregate < 0 || log.frameOfTask(trace.waits.awaited[wait]) >= 0 || !aggregateModes[mode[aggregate]]?.startsWith('all')) return [];
  return Array.from(
    { length: firstMember[aggregate + 1] - firstMember[aggregate] },
    (_, index) => memberSettle[firstMember[aggregate] + index],
  );
}

/** The index of the one member of a `Promise.all` that was read; otherwise −1. */
export function soughtMember(log: ValueLog, { row, sought }: Criterion): number {
  const index = /^\.\d+$/.test(sought?.key ?? '') ? Number(sought!.key.slice(1)) : -1;
  return index >= 0 && index < membersOf(log, row).length ? index : -1;
}

/** As {@link followAwait}, for a member of the result at the row `all`. */
export function followMemberOf(log: ValueLog, all: ValueIndex, index: number, criterion: Criterion, slicer: Slicer): boolean {
  return followCauses(log, criterion, hopsOf(log, waitOf(log, all), membersOf(log, all)[index]), slicer);
}

/** @returns whether anything is known */
export function followAwait(log: ValueLog, criterion: Criterion, slicer: Slicer): boolean {
  const [wait, settles] = [waitOf(log, criterion.row), membersOf(log, criterion.row)];
  if (settles.length === 0) return wait >= 0 && followWait(log, criterion, wait, slicer);
  let hasMissedMember = false;
  const members = settles.slice(0, maxMembers).map((settle) => {
    const causes = causesOf(log, settle);
    const missed = causes.findIndex((event) => missedCallAt(log, event) >= 0);
    const known = missed < 0 ? causes : causes.slice(0, missed);
    const results = known.map((event) => (returnedAt(log, event) >= 0 ? returnedAt(log, event) : rowDuring(log, event)));
    if (missed >= 0 && results.every((row) => row < 0)) hasMissedMember ||= endsAtMissedCall(log, criterion, causes[missed], slicer);
    return results.find((row) => row >= 0 && log.shapeOf(row) !== 'promise') ?? results.findLast((row) => row >= 0) ?? -1;
  });
  for (const [rank, row] of members.entries()) slicer.depend(row, 'data', { asOf: criterion.asOf, rank });
  return hasMissedMember || members.some((row) => row >= 0);
}

function hopsOf({ trace }: ValueLog, wait: WaitIndex, first: EventIndex): readonly EventIndex[] {
  return findWaitCauses(trace, wait, maxHops, first).flatMap((hop) => (hop.kind === 'event' ? [hop.event] : []));
}

function causesOf({ trace }: ValueLog, event: EventIndex): readonly EventIndex[] {
  const found: EventIndex[] = [];
  for (let each = event; each >= 0 && found.length < maxHops; each = trace.events.cause[each]) found.push(each);
  return found;
}

/** The result of the call of the user whose promise the event settles, or its end if it has none; −1 for any other event. */
function returnedAt(log: ValueLog, event: EventIndex): ValueIndex {
  const { events, tasks } = log.trace;
  const task = events.task[event];
  if (task < 0 || tasks.settleEvent[task] !== event) return -1;
  const before = log.rowBefore(event);
  const isCallback = before >= 0 && log.rows.task[before] === task && tasks.source[task] !== 0;
  const frame = log.frameOfTask(task) >= 0 ? log.frameOfTask(task) : isCallback ? log.rows.frame[before] : -1;
  return frame < 0 ? -1 : log.resultOf(frame) >= 0 ? log.resultOf(frame) : log.frames.last[frame];
}

/** See {@link missedStartOf}, for the call that ends with the event, or else for the one that has caused it. */
function missedCallAt(log: ValueLog, event: EventIndex): ValueIndex {
  const { trace } = log;
  if (returnedAt(log, event) >= 0 || trace.events.kind[event] !== eventCode.settle) return -1;
  const ended = missedStartOf(log, trace.events.task[event]);
  return ended >= 0 || rowDuring(log, event) >= 0 ? ended : missedStartOf(log, actorOf(trace, event));
}

/** What has woken an async call without records says nothing about its result. */
function endsAtMissedCall(log: ValueLog, { row }: Criterion, event: EventIndex, slicer: Slicer): boolean {
  const doubt = missedCallAt(log, event);
  if (doubt < 0) return false;
  const { role, index } = log.spotOf(row);
  const awaited = role === 'await' ? log.operandAt(row, index - 1) : -1;
  slicer.step({ type: 'hot', kind: 'unknown', from: awaited < 0 ? row : awaited, change: null, doubt });
  return true;
}

function followCauses(log: ValueLog, criterion: Criterion, hops: readonly EventIndex[], slicer: Slicer): boolean {
  const { trace } = log;
  for (const event of [...hops, ...causesOf(log, hops.at(-1) ?? -1).slice(1)]) {
    if (endsAtMissedCall(log, criterion, event, slicer)) return true;
    const [returned, command] = [returnedAt(log, event), bySettle(trace).get(event)];
    // A call without a result has only preceded the code that has made the value.
    if (returned >= 0 && !log.hasValue(returned) && log.previewOf(criterion.row) !== 'undefined') return false;
    if (returned >= 0 && log.shapeOf(returned) !== 'promise') return followReturn(log, criterion, returned, slicer);
    if (returned >= 0) slicer.depend(returned, 'data', { asOf: -1 });
    if (command !== undefined) return followCommand(log, criterion, command, true, slicer);
    if (trace.events.kind[event] === eventCode.send) return followMessage(log, criterion, event, slicer);
    const running = returned < 0 && trace.events.kind[event] === eventCode.settle ? rowDuring(log, event) : -1;
    if (running >= 0 && followSettle(log, criterion, running, slicer)) return true;
  }
  const send = sendAround(log, hops.at(-1) ?? -1);
  return send >= 0 && followMessage(log, criterion, send, slicer);
}

function followWait(log: ValueLog, criterion: Criterion, wait: WaitIndex, slicer: Slicer): boolean {
  const { trace } = log;
  if (followCauses(log, criterion, hopsOf(log, wait, trace.waits.wokenBy[wait]), slicer)) return true;
  const link = commandOfWait(trace, wait);
  // The wakers end at a thenable of a package, such as the query of an ORM.
  const command =
    link?.command ?? trace.commands?.findLast((each) => each.answered?.wait === wait && endedAt(trace, each) <= endOfWait(trace, wait));
  return command !== undefined && followCommand(log, criterion, command, link?.basis === 'recorded', slicer);
}

/** The parser of HTTP has a task of its own, which runs within the callback of the socket that has received the message. */
function sendAround({ trace }: ValueLog, event: EventIndex): EventIndex {
  const point = event >= 0 && trace.tasks.kind[actorOf(trace, event)] === taskCode.io ? pointOfEvent(trace, event) : null;
  const arrival = point === null ? -1 : (arrivalsIn(trace, point.block, trace.events.timeNs.at(event) + 1).at(-1) ?? -1);
  return trace.events.kind[arrival] === eventCode.receive ? trace.events.cause[arrival] : -1;
}

function followReturn(log: ValueLog, { row }: Criterion, returned: ValueIndex, slicer: Slicer): true {
  if (log.isSame(returned, row)) slicer.copy(returned, 'returned');
  else {
    slicer.step({ type: log.hasValue(returned) ? 'returned' : 'ended', kind: 'wake', from: returned });
    slicer.depend(returned, 'data');
  }
  return true;
}

/** For `resolve(value)`. */
function followSettle(log: ValueLog, { row }: Criterion, running: ValueIndex, slicer: Slicer): boolean {
  const pending = pendingAt(log, running);
  const same = pending.findLast((each) => log.isSame(each, row));
  if (same === undefined && log.statementOf(running) === log.statementOf(row)) return false;
  if (same !== undefined) slicer.copy(same, 'resolved');
  else slicer.step({ type: 'woken', kind: 'wake', from: running });
  // The holder of `resolve` decides who gets the value.
  for (const each of pending) if (each !== same) slicer.depend(each, 'address');
  return true;
}

/** For a parameter of a call that no recorded code has made. @returns whether anything is known */
export function followCallback(log: ValueLog, criterion: Criterion, slicer: Slicer): boolean {
  const { trace, rows } = log;
  const { row } = criterion;
  const send = sendBehind(trace, rows.task[row], rows.timeNs.at(row));
  const isReaction = trace.tasks.kind[rows.task[row]] === taskCode.promise;
  if (isReaction && followAwait(log, criterion, slicer)) return true;
  if (send >= 0) return followMessage(log, criterion, send, slicer);
  const request = activityOf(log, row);
  const message = request < 0 ? -1 : (exchangeOf(trace, request)?.request ?? -1);
  const isRequest = message >= 0 && log.previewOf(row).includes(' url: ');
  return isRequest && trace.messages.send[message] >= 0 && followMessage(log, criterion, trace.messages.send[message], slicer);
}
