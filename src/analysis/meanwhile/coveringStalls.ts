// Finds the stall or pause that covered the last wait of a failing call, in its own thread or in the server that it called.

import { spanCode } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserTask } from '../../model/userCode.ts';
import { outgoingCallsOf } from '../activities/callStarts.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { descendsFrom } from '../ancestors.ts';
import { requestOfCall } from '../attribution/caused.ts';
import { endingTimer } from '../attribution/libraryWaits.ts';
import { ownerAt, tasksOfActivity } from '../attribution/owners.ts';
import { nextInBlock, pointOfThread } from '../blocks/blocks.ts';
import { errorBehind } from '../errors/errorBehind.ts';
import { rejectionOf } from '../errors/recordedErrors.ts';
import { functionName } from '../findings/rule.ts';
import { spansByThread } from '../spansByThread.ts';
import { blockingFunction } from '../stalls/blockingFunction.ts';
import { threadName } from '../threadNames.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import type { Fact } from './fact.ts';
import type { Failure } from './failures.ts';

const standstillsOf = spansByThread('stall', 'paused', 'stopped');

export function findCoveringStall(trace: Trace, failure: Failure): readonly Fact[] {
  const { waits, spans } = trace;
  // A stall only delays a call, so it says nothing about one that never settled.
  const wait = failure.isHang ? -1 : lastWaitOf(trace, failure);
  const waitsAt = wait < 0 ? null : sourceLocation(trace, waits.source[wait]);
  if (waitsAt === null) return [];
  const fromNs = waits.startNs.at(wait);
  const toNs = endOf(trace, failure, wait);
  const overlapOf = (span: SpanIndex): number => Math.min(toNs, spans.endNs.at(span)) - Math.max(fromNs, spans.startNs.at(span));
  const candidates = [failure.thread, ...serversOf(trace, wait)].flatMap((thread) => standstillsOf(trace)[thread]);
  const stall = candidates.find((span) => overlapOf(span) > (toNs - fromNs) / 2 && !isOwnStall(trace, failure, span));
  if (stall === undefined || !hasRunOut(trace, failure, wait)) return [];

  const { text, location } = describeStandstill(trace, stall, failure.thread);
  const message = translatableText(
    'The wait at {0} took {1}, and for {2} of it {3}.',
    shortLocation(waitsAt),
    { ns: toNs - fromNs },
    { ns: overlapOf(stall) },
    text,
  );
  const blocker = spans.kind[stall] === spanCode.stall ? taskOfStall(trace, stall) : -1;
  const accesses = [
    { task: waits.task[wait], atNs: fromNs, location: waitsAt, deed: translatableText('began to wait') },
    { task: blocker, atNs: middleOf(trace, stall), location, deed: translatableText('blocks the event loop') },
  ];
  return [{ kind: 'stall', message, location, atNs: Math.min(toNs, spans.endNs.at(stall)), accesses }];
}

/** Returns the wait of the innermost call that was still waiting at the failure. */
function lastWaitOf(trace: Trace, failure: Failure): WaitIndex {
  const { waits } = trace;
  const calls = failure.task < 0 ? Array.from(tasksOfActivity(trace, failure.activity)) : [failure.task];
  const last = calls.flatMap((task) => Array.from(waitsOf(trace, task)).findLast((wait) => waits.startNs.at(wait) < failure.endNs) ?? []);
  const latest = last.reduce((a, b) => (endOf(trace, failure, b) > endOf(trace, failure, a) ? b : a), last[0] ?? -1);
  const innermost = last.filter((wait) => descendsFrom(trace, waits.task[wait], waits.task[latest]) && waits.awaited[wait] < 0);
  return innermost.findLast((wait) => endOf(trace, failure, wait) >= waits.startNs.at(latest)) ?? latest;
}

function endOf({ waits }: Trace, { endNs }: Failure, wait: WaitIndex): number {
  return Math.min(waits.endNs.at(wait) || endNs, endNs);
}

/** Whether the wait can have failed because of time. One that got its result, however late, has not. A test can also measure a sleep. */
function hasRunOut(trace: Trace, failure: Failure, wait: WaitIndex): boolean {
  const { waits, spans } = trace;
  if (!(waits.endNs.at(wait) < failure.endNs) && failure.task < 0) return true;
  if (endingTimer(trace, wait) < 0) return false;
  if (spans.kind[failure.activity] === spanCode.test) return true;
  const error = failure.task < 0 ? errorBehind(trace, failure.activity) : rejectionOf(trace, failure.task);
  return error?.steps.some(({ awaitSource }) => awaitSource === waits.source[wait]) ?? failure.task < 0;
}

/** The threads that have received a request which the waiting call had sent. */
function serversOf(trace: Trace, wait: WaitIndex): readonly ThreadIndex[] {
  const { waits, spans, tasks } = trace;
  const task = waits.task[wait];
  const calls = outgoingCallsOf(trace)[tasks.thread[task]].filter(
    (call) => !(spans.endNs.at(call) < waits.startNs.at(wait)) && descendsFrom(trace, spans.task[call], task),
  );
  return calls.flatMap((call) => spans.thread[requestOfCall(trace, call)] ?? []);
}

/** The rule `event-loop-blocked` reports such a stall, and it is no other call's doing. */
function isOwnStall(trace: Trace, failure: Failure, span: SpanIndex): boolean {
  if (trace.spans.kind[span] !== spanCode.stall || trace.spans.thread[span] !== failure.thread) return false;
  const task = taskOfStall(trace, span);
  return failure.task < 0 ? ownerAt(trace, task, middleOf(trace, span))?.span === failure.activity : task === failure.task;
}

function middleOf({ spans }: Trace, span: SpanIndex): number {
  return (spans.startNs.at(span) + spans.endNs.at(span)) / 2;
}

/** The innermost task that ran in the middle of a stall; −1 if unknown. */
function taskOfStall(trace: Trace, stall: SpanIndex): TaskIndex {
  const { slices, spans } = trace;
  const atNs = middleOf(trace, stall);
  let slice = pointOfThread(trace, spans.thread[stall], atNs)?.block ?? -1;
  let task = -1;
  for (; slice >= 0 && slices.startNs.at(slice) <= atNs; slice = nextInBlock(trace, slice))
    if (slices.endNs.at(slice) >= atNs) task = slices.task[slice];
  return task;
}

function describeStandstill(trace: Trace, span: SpanIndex, waiting: ThreadIndex): Pick<Fact, 'location'> & { text: TranslatableText } {
  const { kind, thread, startNs, endNs } = trace.spans;
  const where = threadName(trace, thread[span]);
  if (kind[span] !== spanCode.stall) return { text: translatableText('{0} was paused', where), location: null };

  const task = taskOfStall(trace, span);
  const blocker = blockingFunction(trace, thread[span], startNs.at(span), endNs.at(span), true);
  const isOfUser = task >= 0 && isUserTask(trace, task);
  const location = blocker?.location ?? (isOfUser ? sourceLocation(trace, trace.tasks.source[task]) : null);
  const name = blocker?.name || (isOfUser ? functionName(nameOfTask(trace, task)) : translatableText('other code'));
  const owner = ownerAt(trace, task, middleOf(trace, span));
  const caller = owner === null ? name : translatableText('{0} in {1}', name, exactNameOf(trace, owner.span));
  const who = location === null ? caller : translatableText('{0} at {1}', caller, shortLocation(location));
  const text =
    thread[span] === waiting
      ? translatableText('{0} blocked the event loop', who)
      : translatableText('{0} blocked the event loop of {1}', who, where);
  return { text, location };
}
