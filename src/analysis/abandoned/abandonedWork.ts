// The law of abandoned work: says what became of the work of each caller that gave up.

import { outcomeCode, reasonCode, taskCode } from '../../model/codes.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isPlainCall, isUserCall } from '../../model/userCode.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import { descendsFrom } from '../ancestors.ts';
import { endOfWait, isLibraryWait, isSleep } from '../attribution/libraryWaits.ts';
import { pointOfTask } from '../blocks/blocks.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { isTimerBlock, localCauses } from '../causes/localCauses.ts';
import type { Evidence } from '../findings/finding.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { findAborts } from './aborts.ts';
import { shutdownOf } from './cutShort.ts';
import { isCommit, isEffect, type Operation, operationOf, operationsOf } from './effects.ts';
import { findExpiries } from './expiries.ts';
import { awaitedBy, followWork, isCleanupWait, isWaitFor, type Worker, waitsEndedBy } from './followWork.ts';
import type { GiveUp } from './giveUp.ts';
import { hasNoticed, isProvidedFor } from './provisions.ts';
import { findRequestEnds } from './requestEnds.ts';
import { retryOfCall, retryOfHandler, retryOfJob, retryOfRequest } from './secondRuns.ts';
import { isCall, isPendingAt, waitFrom } from './taskFacts.ts';
import { thresholds } from './thresholds.ts';
import { findTimeouts } from './timeouts.ts';

export interface AbandonedWork {
  readonly giveUp: GiveUp;
  readonly workers: readonly Worker[];
  /** When the last of it ended, without its cleanup. */
  readonly untilNs: Nanoseconds;
  /** The innermost wait that was not ended by the moment, and lasted longest after it; −1 if there is none. */
  readonly wait: WaitIndex;
  /** The wait in which the caller still had to wait for the work; otherwise −1. */
  readonly callerWait: WaitIndex;
  /** Those that ended after the moment, in the order of their starts. */
  readonly operations: readonly Operation[];
  /** The one that matters most; null if all of them only read. */
  readonly effect: Operation | null;
  readonly retry: Evidence | null;
  /** Whether the work has begun an effect, or has run twice, without any sign that the program has provided for that. */
  readonly isHarmful: boolean;
}

interface Step extends Operation {
  /** Null if the caller has started it itself. */
  readonly worker: Worker | null;
}

const repeatingCodes: readonly number[] = [taskCode.interval, taskCode.promise];
/** A rejection can pass through many promises of a package. */
const maxBlocksOfRejection = 100;

/** Only work that did not end promptly. O(events + overtaken work) if nobody gives up. */
export const abandonedWorkOf: (trace: Trace) => readonly AbandonedWork[] = oncePerTrace((trace) => {
  const aborts = findAborts(trace);
  const expiries = findExpiries(trace);
  // A library notices an expiry by a timeout of its own, right before it.
  const expired = new Set(expiries.flatMap(({ tasks }) => tasks));
  const allTimeouts = findTimeouts(trace, new Map(aborts.map((each) => [each.block, each])));
  const timeouts = allTimeouts.filter(({ tasks }) => !tasks.some((task) => expired.has(task)));
  const followed = new Set<TaskIndex>();
  // One cause often leads to others, as a disconnect does to an abort. The first one counts.
  const giveUps = [...findRequestEnds(trace), ...expiries, ...timeouts, ...aborts].sort((a, b) => a.atNs - b.atNs);
  return giveUps.flatMap((all) => {
    const isOver = (task: TaskIndex): boolean => isCall(trace, task) && !isPendingAt(trace, task, all.atNs);
    const giveUp = { ...all, tasks: all.tasks.filter((task) => !followed.has(task) && !isOver(task)) };
    if (giveUp.tasks.length === 0 && (all.tasks.length > 0 || all.spans.length === 0)) return [];
    const work = judge(trace, giveUp, followWork(trace, giveUp));
    for (const { task } of work?.workers ?? []) followed.add(task);
    return work ?? [];
  });
});

function judge(trace: Trace, giveUp: GiveUp, all: readonly Worker[]): AbandonedWork | null {
  const { atNs } = giveUp;
  const working = all.filter(({ isCleanup }) => !isCleanup);
  const steps = stepsOf(trace, giveUp, working);
  const waits = innermostWaits(trace, giveUp, working);
  const callerWait = waitOfCaller(trace, giveUp);
  const ends = [
    ...waits.map((wait) => lastKnownEnd(trace, giveUp, wait, callerWait)),
    ...steps.map((step) => endOfStep(trace, giveUp, step)),
  ];
  const untilNs = [...ends, ...lastRuns(trace, working), ...waitInPackage(trace, giveUp, callerWait, working)].reduce(
    (a, b) => Math.max(a, b),
    atNs,
  );
  const completed = steps.find((step) => step.hasSucceeded && isEffect(trace, step));
  const isPrompt = untilNs - atNs <= thresholds.promptNs.value;
  if (isPrompt && completed === undefined) return null;
  const retry = findRetry(trace, giveUp, working, steps);
  if (isPrompt && retry === null) return null;
  // A caller that races the work again, as to show its progress, has not given up.
  const isResumed = callerWait >= 0 && trace.waits.startNs.at(callerWait) > atNs;
  if (isResumed && aggregateModes[trace.aggregates.mode[aggregateOfWait(trace, callerWait)]] === 'race') return null;

  const begun = effectsBegun(trace, giveUp, steps);
  const unprovided = begun.find((step) => !isProvidedFor(trace, giveUp, step.worker, step.startNs));
  const effect = unprovided ?? begun[0] ?? completed ?? null;
  if (begun.length === 0 && retry === null && untilNs - atNs < thresholds.noticeableNs.value) return null;

  const lengthOf = (wait: WaitIndex): number =>
    lastKnownEnd(trace, giveUp, wait, callerWait) - Math.max(atNs, trace.waits.startNs.at(wait));
  const wait = waits.length === 0 ? callerWait : waits.reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a));
  // A program that shuts down is right to finish its work, and a caller that waits for it after a timeout gets its result.
  const isDraining = (shutdownOf(trace, giveUp.thread)?.atNs ?? Infinity) <= atNs;
  const ranTwice = retry !== null && hasTakenEffect(trace, giveUp, steps);
  const isHarmful = !isDraining && !giveUp.isPresumed && (ranTwice || (unprovided !== undefined && !isResumed));
  return { giveUp, workers: working, untilNs, wait, callerWait, operations: steps, effect, retry, isHarmful };
}

function stepsOf(trace: Trace, { spans, caller, atNs }: GiveUp, workers: readonly Worker[]): readonly Step[] {
  const direct = spans.map((span): Step => ({ ...operationOf(trace, span, caller), worker: null }));
  const later = workers.flatMap((worker) =>
    operationsOf(trace, worker.task)
      .filter((each) => isPartOfResult(trace, worker, each, atNs))
      .map((each): Step => ({ ...each, worker })),
  );
  const all = [...direct, ...later].sort((a, b) => a.startNs - b.startNs);
  // A write in a transaction takes effect with its commit.
  const commit = all.find((step) => step.startNs > atNs && isCommit(trace, step));
  const write = commit && all.findLast(({ kind, startNs }) => kind === 'write' && startNs < commit.startNs);
  return all
    .map((step) => (step === commit && write ? { ...step, kind: write.kind, name: write.name } : step))
    .filter(({ endNs }) => endNs > atNs);
}

/** False for cleanup, and for an operation that its call does not wait for. */
function isPartOfResult(trace: Trace, { task, caller }: Worker, { startNs, isBlocking }: Operation, atNs: Nanoseconds): boolean {
  const call = isCall(trace, task) ? task : caller;
  if (call < 0 || isBlocking) return true;
  const wait = waitFrom(trace, call, startNs);
  const isForIt = aggregateOfWait(trace, wait) >= 0 || (isLibraryWait(trace, wait, isPlainCall) && !isSleep(trace, wait));
  return (call === task ? isForIt : wait >= 0) && !isCleanupWait(trace, wait, atNs);
}

/** The waits of the calls that last beyond the moment, and are neither for other calls nor cleanup. */
function innermostWaits(trace: Trace, { atNs }: GiveUp, workers: readonly Worker[]): readonly WaitIndex[] {
  const calls = workers.map(({ task }) => task).filter((task) => isCall(trace, task));
  const isOwn = (wait: WaitIndex): boolean =>
    trace.waits.reason[wait] !== reasonCode.yield &&
    !awaitedBy(trace, wait).some((task) => isCall(trace, task)) &&
    !isEndedByCallee(trace, wait);
  return calls.flatMap((call) =>
    [...waitsOf(trace, call)].filter((wait) => endOfWait(trace, wait) > atNs && isOwn(wait) && !isCleanupWait(trace, wait, atNs)),
  );
}

/** As through `fill().finally(…)`, or a package. */
function isEndedByCallee(trace: Trace, wait: WaitIndex): boolean {
  const waker = findWaitCauses(trace, wait).find(({ task }) => trace.tasks.kind[task] !== taskCode.promise)?.task ?? -1;
  return isCall(trace, waker) && waker !== trace.waits.task[wait] && descendsFrom(trace, waker, trace.waits.task[wait]);
}

/** Whether the moment itself has ended what a task was waiting for. Any time in between is that of a busy thread, and no work. */
function isEndedByMoment(trace: Trace, giveUp: GiveUp, task: TaskIndex, startNs: Nanoseconds, endNs: Nanoseconds): boolean {
  if (giveUp.block < 0 || task < 0 || startNs > giveUp.atNs) return false;
  for (const block of localCauses(trace, pointOfTask(trace, task, endNs), maxBlocksOfRejection)) {
    if (block === giveUp.block) return true;
    if (block < giveUp.block || isTimerBlock(trace, block)) return false;
  }
  return false;
}

function endOfStep(trace: Trace, giveUp: GiveUp, { task, startNs, endNs, hasSucceeded }: Step): Nanoseconds {
  return !hasSucceeded && isEndedByMoment(trace, giveUp, task, startNs, endNs) ? giveUp.atNs : endNs;
}

/** A wait that never ends is no work, but it keeps a caller waiting. */
function lastKnownEnd(trace: Trace, giveUp: GiveUp, wait: WaitIndex, callerWait: WaitIndex): Nanoseconds {
  const { atNs, thread } = giveUp;
  const endNs = endOfWait(trace, wait);
  if (endNs < Infinity) return isEndedByMoment(trace, giveUp, trace.waits.task[wait], trace.waits.startNs.at(wait), endNs) ? atNs : endNs;
  return callerWait >= 0 ? trace.threads[thread].endNs : Math.max(atNs, trace.waits.startNs.at(wait));
}

/** When the user's intervals and reactions last ran. */
function lastRuns(trace: Trace, workers: readonly Worker[]): readonly Nanoseconds[] {
  const { tasks, slices } = trace;
  const callbacks = workers.filter(
    ({ task, caller }) => caller < 0 && isUserCall(trace, task) && repeatingCodes.includes(tasks.kind[task]),
  );
  return callbacks.flatMap(({ task }) => (tasks.lastSlice[task] < 0 ? [] : [slices.startNs.at(tasks.lastSlice[task])]));
}

/** If a package does all of the work, returns the end of the caller's wait. A call that the package makes has its own end. */
function waitInPackage(trace: Trace, giveUp: GiveUp, callerWait: WaitIndex, workers: readonly Worker[]): readonly Nanoseconds[] {
  const hasCall = [...giveUp.tasks, ...workers.map(({ task }) => task)].some((task) => isCall(trace, task));
  const isDirect = callerWait >= 0 && workers.length > 0 && !hasCall;
  return isDirect ? [lastKnownEnd(trace, giveUp, callerWait, callerWait)] : [];
}

function waitOfCaller(trace: Trace, { caller, tasks, atNs }: GiveUp): WaitIndex {
  if (caller < 0) return -1;
  const call = tasks.find((task) => isCall(trace, task));
  const ended =
    call === undefined ? undefined : waitsEndedBy(trace, call).find((wait) => descendsFrom(trace, call, trace.waits.task[wait]));
  if (ended !== undefined) return ended;
  const wait = waitFrom(trace, caller, atNs);
  const isOutlasting = wait >= 0 && trace.waits.startNs.at(wait) <= atNs && endOfWait(trace, wait) - atNs > thresholds.promptNs.value;
  if (!isOutlasting) return -1;
  if (call !== undefined) return isWaitFor(trace, wait, call) ? wait : -1;
  // A wait for several promises may last for any other one.
  return isLibraryWait(trace, wait, isPlainCall) && aggregateOfWait(trace, wait) < 0 ? wait : -1;
}

/** A request with a safe method is an effect only if the work keeps sending it. */
function effectsBegun(trace: Trace, { atNs }: GiveUp, steps: readonly Step[]): readonly Step[] {
  const begun = steps.filter(({ startNs }) => startNs > atNs);
  const fetches = begun.filter(({ kind, span }) => kind === 'fetch' && trace.spans.status[span] > 0);
  const repeated = [...Map.groupBy(fetches, ({ name }) => name).values()].filter((alike) => alike.length > 1);
  return [...begun.filter((step) => isEffect(trace, step)), ...repeated.map(([first]) => first)];
}

function findRetry(trace: Trace, giveUp: GiveUp, workers: readonly Worker[], steps: readonly Step[]): Evidence | null {
  const pending = workers.map(({ task }) => task).filter((task) => isCall(trace, task) && isPendingAt(trace, task, giveUp.atNs));
  if (giveUp.kind === 'expiry') return pending.length === 0 ? null : retryOfJob(trace, giveUp, pending[0]);
  if (giveUp.request >= 0) return pending.length === 0 ? null : retryOfHandler(trace, giveUp, pending.at(-1)!);
  // Unless a timer has aborted it, the next call is mostly for newer input.
  if (giveUp.block < 0 || !isTimerBlock(trace, giveUp.block)) return null;
  if (pending.length > 0) return retryOfCall(trace, giveUp, pending[0]);
  const request = steps.find(({ kind, startNs }) => startNs <= giveUp.atNs && (kind === 'request' || kind === 'fetch'));
  return request === undefined ? null : retryOfRequest(trace, giveUp, request);
}

/** If the work has no recorded operations, only its result shows that. */
function hasTakenEffect(trace: Trace, giveUp: GiveUp, steps: readonly Step[]): boolean {
  if (steps.length > 0) return steps.some((step) => step.hasSucceeded && isEffect(trace, step));
  return giveUp.tasks.some(
    (task) => isCall(trace, task) && trace.tasks.outcome[task] === outcomeCode.fulfilled && !hasNoticed(trace, giveUp, task),
  );
}
