// Finds the `await` that accounts for most of a critical path.

import { callbackCodes, taskCode } from '../../../model/codes.ts';
import type { ResourceKind } from '../../../model/kinds/resourceKinds.ts';
import type { SourceIndex, SpanIndex, ThreadIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { resourceOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { isUserCall } from '../../../model/userCode.ts';
import { waitReasons } from '../../../model/vocabulary.ts';
import { isInterrupted, wasIdle } from '../../account/wasIdle.ts';
import { findAncestor } from '../../ancestors.ts';
import { commandOfWait } from '../../attribution/commandCalls.ts';
import { callOfWait, isCallMostlyQueued } from '../../calls/callParts.ts';
import { detailOf } from '../../coverage.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import type { PathStep, WaitChain } from '../../path/pathSteps.ts';
import { mayBeServedByOwnThread } from '../../services/ownServers.ts';
import { isMostlyQueued, serviceWaitOf, unansweredTime } from '../../services/serviceWaits.ts';
import { spansByThread } from '../../spansByThread.ts';
import { waitLength } from '../../time/selfTime.ts';
import { thresholds } from './thresholds.ts';

export interface SlowLine {
  /** Starts with the longest wait at the line. */
  readonly chain: WaitChain;
  /** The wait of the timer or I/O callback that took this time; at level `watch`, the innermost wait. */
  readonly cause: WaitIndex;
  /** Of the longest wait. */
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
  /** Of all waits at the line. */
  readonly ns: Nanoseconds;
}

/** These wait for the user, for clients, or for another thread whose part is unknown, such as a worker that starts. */
const ignoredHandles: readonly ResourceKind[] = ['signal', 'terminal', 'port', 'worker', 'server', 'http request', 'watcher'];
const maxWrappers = 8;

/** The {@link dominantLine} of a path, unless its own thread explains the wait. O(steps + spans). */
export function slowestLine(trace: Trace, path: Iterable<PathStep>, minNs: Nanoseconds): SlowLine | null {
  const waited = Array.from(path, (step) => outsideWaitOf(trace, step)).filter((line) => line !== null);
  const line = dominantLine(trace, waited, minNs);
  if (line === null) return null;
  const [thread, { startNs, endNs }] = [trace.tasks.thread[trace.waits.task[line.cause]], line];
  if (isInterrupted(trace, thread, startNs, endNs)) return null;
  const hasSlowServer = unansweredTime(trace, line.chain.wait, startNs, endNs) > (endNs - startNs) / 2;
  return hasSlowServer || !wasThreadBusy(trace, thread, line) ? line : null;
}

/**
 * Level `watch` is for servers under load, whose short callbacks delay no wait by much. There, only stalls and sleeps count, unless the wait
 * was for a server on the same thread, such as a mock.
 */
function wasThreadBusy(trace: Trace, thread: ThreadIndex, { chain, startNs, endNs }: SlowLine): boolean {
  if (detailOf(trace, thread, startNs, endNs) === 'full') return !wasIdle(trace, thread, startNs, endNs);
  const command = serviceWaitOf(trace, chain.wait)?.command;
  if (command !== undefined && mayBeServedByOwnThread(trace, command) && !wasIdle(trace, thread, startNs, endNs)) return true;
  const { spans } = trace;
  const overlapOf = (stall: SpanIndex): number => Math.min(endNs, spans.endNs.at(stall)) - Math.max(startNs, spans.startNs.at(stall));
  return stallsOf(trace)[thread].reduce((sum, stall) => sum + Math.max(0, overlapOf(stall) || 0), 0) >= (endNs - startNs) / 2;
}

const stallsOf = spansByThread('stall');

/** Adds up the waits at each line. Null unless one line took at least `minNs`, and twice as long as any other. */
function dominantLine(trace: Trace, waited: readonly SlowLine[], minNs: Nanoseconds): SlowLine | null {
  const lines = Array.from(Map.groupBy(waited, ({ chain }) => trace.waits.source[chain.wait]).values(), (own) => ({
    longest: own.reduce((a, b) => (b.ns > a.ns ? b : a)),
    ns: own.reduce((sum, { ns }) => sum + ns, 0),
  })).sort((a, b) => b.ns - a.ns);
  if (lines.length === 0) return null;
  const { longest, ns } = lines[0];
  if (ns < minNs || longest.ns < ns * thresholds.minLongestPart.value || ns < 2 * (lines.at(1)?.ns ?? 0)) return null;
  return { ...longest, ns };
}

function outsideWaitOf(trace: Trace, { what, row, chain, startNs, endNs }: PathStep): SlowLine | null {
  const { waits, tasks } = trace;
  if (what !== 'waited' || row?.kind !== 'wait' || chain === null || waitReasons[waits.reason[chain.wait]] === 'for await') return null;
  const callback = waits.task[row.index];
  // The callback of a handle from level `watch` has no wait, also in a closer look. The path then has the wait of the function itself.
  const isOutside =
    callbackCodes.has(tasks.kind[callback]) ||
    detailOf(trace, tasks.thread[callback], startNs, endNs) !== 'full' ||
    commandOfWait(trace, row.index) !== null;
  if (!isOutside || ignoredHandles.includes(resourceOf(trace, callback))) return null;
  const blamed = queuedForPool(trace, chain) ?? withoutWrappers(trace, withoutReactions(trace, chain));
  const ns = Math.max(0, endNs - Math.max(startNs, waits.startNs.at(blamed.wait)));
  return { chain: blamed, cause: row.index, startNs: endNs - ns, endNs, ns };
}

/** The path of a call that is queued for a connection leads on to the holder, whose waits are not those of the call. */
function queuedForPool(trace: Trace, chain: WaitChain): WaitChain | null {
  let queued: WaitChain | null = null;
  for (let link = chain; link.outer !== null; link = link.outer) {
    const isForHolder = trace.waits.awaited[link.outer.wait] !== trace.waits.task[link.wait];
    if (isForHolder && isQueued(trace, link.outer.wait)) queued = link.outer;
  }
  return queued;
}

/** Whether the command or outgoing call of a wait was mostly queued for a connection. */
export function isQueued(trace: Trace, wait: WaitIndex): boolean {
  const service = serviceWaitOf(trace, wait);
  if (service !== null) return isMostlyQueued(service);
  const call = callOfWait(trace, wait);
  return call !== null && isCallMostlyQueued(call);
}

/** In `await fetch(url).then(parse)`, it is the function that waits, and not the callback of its `then`. */
function withoutReactions(trace: Trace, chain: WaitChain): WaitChain {
  const isReaction = ({ wait }: WaitChain): boolean => trace.tasks.kind[trace.waits.task[wait]] === taskCode.promise;
  let awaiting: WaitChain | null = chain;
  while (awaiting !== null && isReaction(awaiting)) awaiting = awaiting.outer;
  if (awaiting === null || awaiting === chain) return chain;
  const { waits, tasks } = trace;
  const creator = findAncestor(trace, waits.task[chain.wait], (task) => tasks.kind[task] !== taskCode.promise);
  const isOwnChain = creator === waits.task[awaiting.wait];
  // Later callbacks of a chain wait for what an earlier one has started, which has a line of its own.
  const isFirst = !isUserCall(trace, waits.awaited[chain.wait]);
  return isOwnChain && isFirst && waits.source[awaiting.wait] !== 0 ? awaiting : chain;
}

/** A function with one `await` that is quick for other callers, such as `query`, is as slow as its caller makes it. */
function withoutWrappers(trace: Trace, chain: WaitChain): WaitChain {
  const { waits, tasks } = trace;
  let inner = chain;
  for (let depth = 0; depth < maxWrappers && inner.outer !== null; depth++) {
    const task = waits.task[inner.wait];
    const isOnlyWait = waits.previous[inner.wait] < 0 && tasks.lastWait[task] === inner.wait;
    const isQuickElsewhere = (quickestUse(trace).get(tasks.source[task]) ?? Infinity) < waitLength(trace, inner.outer.wait) / 2;
    if (!isOnlyWait || waits.awaited[inner.outer.wait] !== task || !isQuickElsewhere) break;
    inner = inner.outer;
  }
  return inner;
}

/** By function: the longest wait for it, at the `await` where that is shortest. */
const quickestUse = oncePerTrace((trace) => {
  const { waits, tasks, sources } = trace;
  const longestNs = new Float64Array(sources.count);
  const awaited = new Uint32Array(sources.count);
  for (let wait = 0; wait < waits.count; wait++) {
    const place = waits.source[wait];
    if (waits.awaited[wait] < 0 || place === 0 || waitLength(trace, wait) <= longestNs[place]) continue;
    longestNs[place] = waitLength(trace, wait);
    awaited[place] = tasks.source[waits.awaited[wait]];
  }
  const quickest = new Map<SourceIndex, Nanoseconds>();
  for (const [place, source] of awaited.entries())
    if (source !== 0) quickest.set(source, Math.min(longestNs[place], quickest.get(source) ?? Infinity));
  return quickest;
});
