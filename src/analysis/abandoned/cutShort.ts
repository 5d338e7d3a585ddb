// Finds the work that a shutdown has cut short, with the line that has closed what it used.

import { activityCode, eventCode, outcomeCode, reasonCode, taskCode } from '../../model/codes.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SourceIndex, SpanIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { lastWaitEndedBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { commandsOf } from '../attribution/commandFacts.ts';
import { endOfWait, isLibraryWait, isSleep } from '../attribution/libraryWaits.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { wakerOf } from '../blocks/waitCauses.ts';
import { isTimerBlock, localCauses } from '../causes/localCauses.ts';
import { exitCallOf } from '../exitCalls.ts';
import { stopsHandledBy } from '../handles/handledStop.ts';
import { closingLineOf } from '../hangs/closingLine.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Closing, closedResources, requestOf, unnamed } from './closedResources.ts';
import { isEffect, type Operation, operationsOf } from './effects.ts';
import { awaitedBy, isCleanupWait, isWaitFor } from './followWork.ts';
import { findRefusedUses } from './refusedUses.ts';
import { requestsOf, workOfRequest } from './requestEnds.ts';
import { childrenOf, isCall, isPendingAt, spansOf, waitFrom } from './taskFacts.ts';

export interface Shutdown {
  readonly thread: ThreadIndex;
  readonly atNs: Nanoseconds;
  /** Empty if it has begun without one. */
  readonly signal: string;
}

export interface CutWork {
  readonly shutdown: Shutdown;
  readonly closing: Closing;
  /** Either can be −1. */
  readonly request: SpanIndex;
  readonly call: TaskIndex;
  /** Where it was waiting, or has failed; −1 if unknown. */
  readonly wait: WaitIndex;
  /** The line that has failed, if there may be no wait. */
  readonly source?: SourceIndex;
  /** False if the shutdown has first waited for a timer, or if the work may have been idle. */
  readonly isHarmful: boolean;
}

const maxBlocks = 32;
const firstServerError = 500;
/** With it, a server that shuts down refuses a request on purpose. */
const refusalStatus = 503;

const shutdowns = oncePerTrace((trace) => {
  const closed = Map.groupBy(observationsOf(trace, 'serverClosing'), ({ task }) => trace.tasks.thread[task]);
  const earlyEnds = earlyPoolEnds(trace);
  return trace.threads.map((each, thread): Shutdown | null => {
    const [stop] = stopsHandledBy(trace, each);
    if (stop !== undefined) return { thread, ...stop };
    const atNs = Math.min(closed.get(thread)?.[0].timeNs ?? Infinity, earlyEnds.get(thread) ?? Infinity);
    return atNs === Infinity ? null : { thread, atNs, signal: '' };
  });
});

/** By thread: when it has ended the first pool that was used again afterwards. */
function earlyPoolEnds(trace: Trace): ReadonlyMap<ThreadIndex, Nanoseconds> {
  const ends = new Map<string, Nanoseconds>();
  const found = new Map<ThreadIndex, Nanoseconds>();
  for (const { task, lock, source, timeNs } of observationsOf(trace, 'lockRequested', 'poolUsed')) {
    const isEnd = factsAt(trace, source).lockMethod === 'close';
    if (lock === 0 || (!isEnd && ends.size === 0)) continue;
    const thread = trace.tasks.thread[task];
    const endNs = ends.get(`${thread} ${lock}`);
    if (isEnd) ends.set(`${thread} ${lock}`, endNs ?? timeNs);
    else if (endNs !== undefined && !found.has(thread)) found.set(thread, endNs);
  }
  return found;
}

/** A thread shuts down when it handles a signal to stop, closes a server that has open requests, or ends a pool that is still in use. */
export function shutdownOf(trace: Trace, thread: ThreadIndex): Shutdown | null {
  return shutdowns(trace)[thread];
}

/** O(events), and O(tasks) for each thread that shuts down. */
export const cutWorkOf: (trace: Trace) => readonly CutWork[] = oncePerTrace((trace) => {
  const ended = shutdowns(trace).flatMap((shutdown) => (shutdown === null ? [] : findCutWork(trace, shutdown)));
  const known = new Set(ended.map(({ wait }) => wait));
  return [...ended, ...refusedWork(trace).filter(({ wait }) => wait < 0 || !known.has(wait))];
});

/** It may have caught its error, or have begun only after the closing. Without another moment, the closing is that of the shutdown. */
function refusedWork(trace: Trace): readonly CutWork[] {
  return findRefusedUses(trace).map(({ closing, task, wait, source }): CutWork => {
    const thread = trace.tasks.thread[task];
    const shutdown = shutdownOf(trace, thread) ?? { thread, atNs: closing.atNs, signal: '' };
    return { shutdown, closing, request: requestOf(trace, task), call: task, wait, source, isHarmful: true };
  });
}

function findCutWork(trace: Trace, shutdown: Shutdown): readonly CutWork[] {
  const { spans, tasks } = trace;
  const { thread, atNs } = shutdown;
  const resources = closedResources(trace, thread, atNs);
  const exit = exitOf(trace, thread);
  const requests = requestsOf(trace)[thread].filter((request) => spans.endNs.at(request) >= atNs);
  const ofRequests = requests.flatMap((request) => cutRequest(trace, shutdown, request, resources, exit) ?? []);
  const calls: TaskIndex[] = [];
  for (let task = 0; task < tasks.count; task++) {
    const isInProgress = tasks.thread[task] === thread && isPendingAt(trace, task, atNs) && isCall(trace, task);
    if (isInProgress && !(spans.endNs.at(requestOf(trace, task)) >= atNs)) calls.push(task);
  }
  const ofCalls = calls.flatMap((call) => cutCall(trace, shutdown, call, resources, exit) ?? []);
  // The callers of a call that was cut short have the same wait.
  return [...ofRequests, ...new Map(ofCalls.map((each) => [each.wait, each])).values(), ...lateWrites(trace, shutdown)];
}

function cutRequest(
  trace: Trace,
  shutdown: Shutdown,
  request: SpanIndex,
  resources: readonly Closing[],
  exit: Closing | null,
): CutWork | null {
  const { spans, threads } = trace;
  const endNs = spans.endNs.at(request);
  const work = workOfRequest(trace, request, Math.max(shutdown.atNs, spans.startNs.at(request)));
  const call = work.find((task) => isCall(trace, task)) ?? -1;
  const isUnfinished = spans.outcome[request] === activityCode.unfinished;
  const hasFailed = spans.status[request] >= firstServerError && spans.status[request] !== refusalStatus;
  const isRejected = trace.tasks.outcome[call] === outcomeCode.rejected;
  const failed = hasFailed || isRejected ? failedUse(trace, call, resources, endNs) : null;
  if (failed !== null) return { shutdown, request, call, ...failed, isHarmful: true };
  if (!isUnfinished) return null;
  const source = closingLineOf(trace, request);
  const closed: Closing | null = source ? { kind: 'connection', atNs: endNs, task: -1, source, ...unnamed } : null;
  const closing = closed ?? (endNs >= threads[shutdown.thread].endNs ? exit : null);
  if (closing === null) return null;
  const waits = nestedWaits(trace, call, closing.atNs);
  if (spans.status[request] > 0 && !wouldEnd(trace, waits, closing.atNs)) return null;
  return { shutdown, closing, request, call, wait: waits.at(-1) ?? -1, isHarmful: isAbrupt(trace, shutdown, closing) };
}

/** A stream of events has no end for which a shutdown could wait: its handler has returned, loops, or waits for an event. */
function wouldEnd(trace: Trace, waits: readonly WaitIndex[], atNs: Nanoseconds): boolean {
  const wait = waits.at(-1);
  if (wait === undefined || waits.some((each) => isInOpenLoop(trace, each)) || isBlocking(trace, wait)) return false;
  const operations = operationsOf(trace, trace.waits.task[wait]);
  const fromNs = trace.waits.endNs.at(trace.waits.previous[wait]) || 0;
  // A response that is passed on as it arrives can be a stream of events too.
  const isPending = ({ span, startNs, endNs }: Operation): boolean =>
    span >= 0 && fromNs <= startNs && startNs <= atNs && !(endNs < atNs) && trace.spans.status[span] === 0;
  return isSleep(trace, wait) || operations.some(isPending);
}

function isInOpenLoop(trace: Trace, wait: WaitIndex): boolean {
  const { isInLoop, isInCountedLoop } = factsAt(trace, trace.waits.source[wait]);
  return trace.waits.reason[wait] === reasonCode['for await'] || (isInLoop === true && !isInCountedLoop);
}

function cutCall(trace: Trace, shutdown: Shutdown, call: TaskIndex, resources: readonly Closing[], exit: Closing | null): CutWork | null {
  const { tasks, waits } = trace;
  const hasFailed = tasks.outcome[call] === outcomeCode.rejected;
  const failed = hasFailed ? failedUse(trace, call, resources, tasks.settledNs.at(call)) : null;
  if (failed !== null) return { shutdown, request: -1, call, ...failed, isHarmful: true };
  if (exit === null || shutdown.signal === '' || !isPendingAt(trace, call, exit.atNs) || !isUnitOfWork(trace, call)) return null;
  const wait = nestedWaits(trace, call, exit.atNs).at(-1) ?? -1;
  const isPause = factsAt(trace, waits.source[tasks.lastWait[call]]).role === 'pause' && isOnlyWait(trace, call);
  if (wait < 0 || isBlocking(trace, wait) || isPause) return null;
  const isHalfDone = [call, ...childrenOf(trace, call)].some((task) => operationsOf(trace, task).some((each) => isEffect(trace, each)));
  return { shutdown, closing: exit, request: -1, call, wait, isHarmful: isHalfDone && isAbrupt(trace, shutdown, exit) };
}

/** Whether it is one of a series of calls, such as the jobs of a queue. The loop that makes them is not. */
function isUnitOfWork(trace: Trace, call: TaskIndex): boolean {
  const { tasks, waits } = trace;
  const own = factsAt(trace, waits.source[tasks.lastWait[call]]);
  if (own.isInLoop && !own.isInCountedLoop) return false;
  const parent = tasks.parent[call];
  const wait = parent < 0 ? -1 : waitFrom(trace, parent, tasks.createdNs.at(call));
  const isInLoop = factsAt(trace, waits.source[wait]).isInLoop === true && isWaitFor(trace, wait, call);
  return isInLoop || factsAt(trace, tasks.source[call]).isPackageCallback === true || tasks.kind[parent] === taskCode.interval;
}

function isOnlyWait({ tasks, waits }: Trace, call: TaskIndex): boolean {
  return waits.previous[tasks.lastWait[call]] < 0;
}

/** A command such as BLPOP waits for work. */
function isBlocking(trace: Trace, wait: WaitIndex): boolean {
  return commandsIn(trace, wait).some(({ role }) => role === 'blocking');
}

function commandsIn(trace: Trace, wait: WaitIndex): readonly Command[] {
  return callsOf(trace).byWait.get(wait) ?? [];
}

/** Its wait, and those of the calls that it awaits. The innermost is last. */
function nestedWaits(trace: Trace, call: TaskIndex, atNs: Nanoseconds): readonly WaitIndex[] {
  const wait = call < 0 ? -1 : waitFrom(trace, call, atNs);
  if (wait < 0) return [];
  const inner = awaitedBy(trace, wait).find((task) => task > call && isCall(trace, task) && isPendingAt(trace, task, atNs));
  return inner === undefined ? [wait] : [wait, ...nestedWaits(trace, inner, atNs)];
}

/** The innermost wait with which a call has ended by `endNs`, without the cleanup that it has begun since `sinceNs`. */
function failingWait(trace: Trace, call: TaskIndex, sinceNs: Nanoseconds, endNs: Nanoseconds): WaitIndex {
  const { tasks, waits } = trace;
  let wait = lastWaitEndedBy(trace, call, endNs);
  while (wait >= 0 && waits.previous[wait] >= 0 && isCleanupWait(trace, wait, sinceNs)) wait = waits.previous[wait];
  const isFailedCallee = (task: TaskIndex): boolean => task > call && tasks.outcome[task] === outcomeCode.rejected && isCall(trace, task);
  const callee = wait < 0 ? undefined : awaitedBy(trace, wait).find(isFailedCallee);
  return callee === undefined ? wait : failingWait(trace, callee, sinceNs, endNs);
}

/** The wait for a package with which a call has failed: a closing has lost its response, or it was refused without sending anything. */
function failedUse(
  trace: Trace,
  call: TaskIndex,
  resources: readonly Closing[],
  endNs: Nanoseconds,
): Pick<CutWork, 'closing' | 'wait'> | null {
  const { waits, spans } = trace;
  const wait = call < 0 || resources.length === 0 ? -1 : failingWait(trace, call, resources[0].atNs, endNs);
  if (!isLibraryWait(trace, wait) || isSleep(trace, wait) || isBlocking(trace, wait)) return null;
  if (trace.events.kind[wakerOf(trace, wait)] === eventCode.abort) return null;
  const task = waits.task[wait];
  const fromNs = waits.endNs.at(waits.previous[wait]) || 0;
  const toNs = endOfWait(trace, wait);
  const sent = spansOf(trace, task, fromNs, toNs);
  if (sent.some((span) => isAnswered(trace, span))) return null;
  const [afterNs, beforeNs] = sent.length > 0 ? [spans.startNs.at(sent[0]), toNs] : [0, waits.startNs.at(wait)];
  const candidates = resources.filter(({ atNs, task: closer }) => afterNs <= atNs && atNs <= beforeNs && closer !== task);
  const isPoolUse =
    poolUses(trace)
      .get(task)
      ?.some(({ timeNs }) => fromNs <= timeNs && timeNs <= toNs) === true;
  const closing = candidates.findLast(({ isPool }) => isPool === isPoolUse) ?? candidates.at(-1);
  return closing === undefined ? null : { closing, wait };
}

/** The writes to a stream that the shutdown had ended. They fail without a wait. */
function lateWrites(trace: Trace, shutdown: Shutdown): readonly CutWork[] {
  const writes = observationsOf(trace, 'writtenAfterShutdown').filter(({ task }) => trace.tasks.thread[task] === shutdown.thread);
  return writes.map(({ task, source, endSource, endNs }): CutWork => {
    const closing: Closing = { kind: 'resource', atNs: endNs, task: -1, source: endSource, ...unnamed };
    return { shutdown, closing, request: requestOf(trace, task), call: task, wait: -1, source, isHarmful: true };
  });
}

const poolUses = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'poolUsed', 'lockRequested'), ({ task }) => task));
const answered = oncePerTrace((trace) => new Set(commandsOf(trace).flatMap(({ isAnswered, span }) => (isAnswered ? [span] : []))));

function isAnswered(trace: Trace, span: SpanIndex): boolean {
  return answered(trace).has(span) || trace.spans.status[span] > 0;
}

function exitOf(trace: Trace, thread: ThreadIndex): Closing | null {
  const { timeNs, task, source } = trace.events;
  const event = exitCallOf(trace, thread);
  return event < 0 ? null : { kind: 'exit', atNs: timeNs.at(event), task: task[event], source: source[event], ...unnamed };
}

/** Whether it follows a signal without a grace period, which is a timer that the shutdown has started. */
function isAbrupt(trace: Trace, { thread, atNs, signal }: Shutdown, closing: Closing): boolean {
  const { tasks, slices } = trace;
  const causes = [...localCauses(trace, pointOfThread(trace, thread, closing.atNs), maxBlocks)];
  return signal !== '' && !causes.some((block) => isTimerBlock(trace, block) && tasks.createdNs.at(slices.task[block]) >= atNs);
}
