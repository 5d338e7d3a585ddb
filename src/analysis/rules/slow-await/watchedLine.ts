// Finds the `await` that accounts for most of a request at level `watch`, which has no critical path.

import type { SpanIndex, TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { lastWaitEndedBy } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { type SpanKind, spanKinds, waitReasons } from '../../../model/vocabulary.ts';
import type { ActivityLink } from '../../activities/taskActivities.ts';
import { extendChain, type WaitChain } from '../../path/pathSteps.ts';
import { isLibraryWait, lastCalleesOf } from '../../services/libraryWaits.ts';
import { hadTimeToServe, mayBeServedByOwnThread } from '../../services/ownServers.ts';
import { serviceWaitOf } from '../../services/serviceWaits.ts';
import { dominantLine, hasSlowServer, type SlowLine, withoutWrappers } from './slowestLine.ts';

const maxWaits = 500;
/** Between the end of a call and the function that it resumes, there are only a few microtasks. */
const maxReturnNs = 1e6;

/** Null if there is none, or if the thread's own work explains most of the wait. O(spans). */
export function slowestWatchedLine(trace: Trace, request: SpanIndex, calls: readonly ActivityLink[], minNs: Nanoseconds): SlowLine | null {
  const fromNs = trace.spans.startNs.at(request);
  const found: SlowLine[] = [];
  const budget = { waits: maxWaits };
  for (const { task, untilNs = trace.spans.endNs.at(request) } of calls)
    found.push(...innermostWaits(trace, task, fromNs, untilNs, null, budget));
  const line = dominantLine(trace, found, minNs);
  if (line === null) return null;
  const timeIn = (...kinds: readonly SpanKind[]): Nanoseconds => timeInSpans(trace, request, kinds, line);
  const isStalled = timeIn('stall') >= (line.endNs - line.startNs) / 2 && !hasSlowServer(trace, line.cause, line);
  return timeIn('paused', 'gap') > 0 || isStalled || hasBusyOwnServer(trace, request, line) ? null : line;
}

/** Whether the wait was for a server on the same thread, such as a mock, which had no time to answer. */
function hasBusyOwnServer(trace: Trace, request: SpanIndex, { cause, startNs, endNs }: SlowLine): boolean {
  const command = serviceWaitOf(trace, cause)?.command;
  if (command === undefined || !mayBeServedByOwnThread(trace, command)) return false;
  return !hadTimeToServe(trace, trace.spans.thread[request], startNs, endNs);
}

/** The waits of a task in a time range. Those for a call are replaced by the waits of that call. */
function innermostWaits(
  trace: Trace,
  task: TaskIndex,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  outer: WaitChain | null,
  budget: { waits: number },
): readonly SlowLine[] {
  const { waits, tasks } = trace;
  const found: SlowLine[] = [];
  for (let wait = lastWaitEndedBy(trace, task, toNs); wait >= 0 && budget.waits-- > 0; wait = waits.previous[wait]) {
    const [waitStartNs, endNs] = [Math.max(fromNs, waits.startNs.at(wait)), waits.endNs.at(wait)];
    if (!(endNs > fromNs)) break;
    if (waitReasons[waits.reason[wait]] !== 'await') continue;
    const chain = extendChain(trace, outer, wait);
    const callee = calleeOf(trace, wait);
    const isCall = callee >= 0 && tasks.parent[callee] === task && tasks.settledNs.at(callee) <= endNs;
    if (isCall) found.push(...innermostWaits(trace, callee, waitStartNs, endNs, chain, budget));
    // A call that returns a promise ends before the wait for it.
    const startNs = isCall ? Math.max(waitStartNs, tasks.settledNs.at(callee)) : waitStartNs;
    if (chain !== null) found.push({ chain: withoutWrappers(trace, chain), cause: wait, startNs, endNs, ns: endNs - startNs });
  }
  return found;
}

/** The call that a wait is for, or −1. One by another name counts if its caller has resumed as soon as it ended. */
function calleeOf(trace: Trace, wait: WaitIndex): TaskIndex {
  const { waits, tasks } = trace;
  const last = isLibraryWait(trace, wait) ? lastCalleesOf(trace).get(wait) : undefined;
  return last !== undefined && waits.endNs.at(wait) - tasks.settledNs.at(last) <= maxReturnNs ? last : waits.awaited[wait];
}

/** How much of the longest wait at a line lies in spans of the request's thread. */
function timeInSpans({ spans }: Trace, request: SpanIndex, kinds: readonly SpanKind[], { startNs, endNs }: SlowLine): Nanoseconds {
  let ns = 0;
  for (let span = 0; span < spans.count; span++) {
    if (spans.thread[span] !== spans.thread[request] || !kinds.includes(spanKinds[spans.kind[span]])) continue;
    ns += Math.max(0, Math.min(endNs, spans.endNs.at(span)) - Math.max(startNs, spans.startNs.at(span))) || 0;
  }
  return ns;
}
