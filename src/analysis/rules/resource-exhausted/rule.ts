// The rule `resource-exhausted`: calls that can't get a lock, a permit or a connection, and who holds them.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { outcomes } from '../../../model/vocabulary.ts';
import type { Evidence } from '../../findings/finding.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { describeObstacles } from '../../hangs/describeObstacles.ts';
import type { StalledLease } from '../../hangs/stalledLeases.ts';
import { findStalledLeases } from '../../hangs/stalledLeases.ts';
import { seenUntil } from '../../traceEnd.ts';
import { describeWaiters, foundAt, mergeAlike, nameOfTask, placeOf, tasksAmong } from '../../waitGraph/describeWaits.ts';
import type { LockObservation } from '../../waitGraph/lock.ts';
import { type Lock, type LockUse, never } from '../../waitGraph/lock.ts';
import { holdersAt, isLeaked, peakHolders, waitOfRequest } from '../../waitGraph/lockFacts.ts';
import { locksOf } from '../../waitGraph/lockUses.ts';
import { isOverdue } from '../../waitGraph/overdue.ts';
import { NodeSet, waitingBehind } from '../../waitGraph/reachable.ts';
import { waitGraphOf } from '../../waitGraph/waitGraph.ts';
import type { WaitGraph, WaitNode } from '../../waitGraph/waitNode.ts';
import { describeHeldCell } from './heldCells.ts';
import { findHeldConnections } from './heldConnections.ts';
import { findSkippedReleases } from './skippedReleases.ts';
import { thresholds } from './thresholds.ts';

export const resourceExhausted: Rule = {
  name: 'resource-exhausted',
  question: 'Who holds the connections, permits or locks?',
  help: [
    'Calls could not get a lock, a permit or a connection: they are still waiting, or gave up. The finding shows the line that acquired what they needed. Usually a function has returned early or thrown an error without releasing it. If the holders were only slow, the finding is information. The rule also reports unread HTTP responses that hold the connections of an `http.Agent` or of undici, and a child process whose output nothing reads.',
    "Release in a `finally` block, and don't hold a connection while waiting for something else.",
    'The rule sees an awaited call whose release is in the same function, such as `await pool.connect()` and `client.release()`, with any library. The release can be the disposal of `using`, if a name such as `lock`, `acquire` or `pool` shows what the resource is. If a mutex or pool is acquired with `then` or a callback, or is released elsewhere, the rule shows where it is acquired, but not which call still holds it, and only if calls still wait at the end. The exception is a callback that gets a function such as `done` as its last parameter: if a later request at the same line times out, the rule shows the path that did not call it. It is silent about a leak as long as no call has to wait. The methods of a lock of your own need names such as `acquire`, `lock` and `release`, unless they are in the same file and keep a list of waiters. A request without a release is ignored if a name such as `semaphore` or `items` suggests that it counts something.',
    'With [Postgres and MySQL](docs/guides/slow.md#databases-and-http-calls), it also names the transactions that hold the connections, whichever library has begun them. The finding is then a warning if a call timed out while it waited for a connection, and otherwise information.',
  ].join('\n\n'),
  severity: 'error',
  thresholds,
  causes: 'hang',
  suggestion: translatableText('Release it in a finally block, so that no path can skip the release.'),
  find(trace) {
    const graph = waitGraphOf(trace);
    const listed = new NodeSet(graph);
    const blocking = new Set(Array.from(graph.holds.values(), ([{ lock }]) => lock));
    const failed = locksOf(trace).flatMap((lock) => (blocking.has(lock) ? [] : describeFailed(trace, lock)));
    const stalled = findStalledLeases(trace).map((lease) => describeLease(trace, lease));
    return mergeAlike(
      [...graph.holds.keys()]
        .flatMap((node) => describeBlocking(graph, node, listed))
        .concat(
          failed,
          stalled,
          describeObstacles(trace, 'resource-exhausted'),
          findHeldConnections(trace),
          findSkippedReleases(trace, thresholds.minTimeoutNs.value),
        ),
    );
  },
};

/** For a lock that had waiters at the end. */
function describeBlocking(graph: WaitGraph, node: WaitNode, listed: NodeSet): readonly Found[] {
  const { trace } = graph;
  const [holds, thread] = [graph.holds.get(node)!, graph.threadOf(node)];
  const hasExited = holds[0].lock.isMutex !== undefined && graph.needsAny.has(node);
  if (holds[0].kind === 'cell' || hasExited) return describeHeldCell(graph, node, listed);
  const lost = holds.filter((hold) => hold.kind === 'callback' || isLeaked(trace, hold));
  const sinceNs = holds.reduce((last, { grantedNs }) => Math.max(last, grantedNs), 0);
  const isSlow = !graph.stuck.has(node) && holds.every(({ kind }) => kind === 'direct') && isOverdue(trace, thread, sinceNs);
  if (lost.length === 0 && !isSlow) return [];
  const behind = waitingBehind(graph, [node], listed);
  const found = lost.length > 0 ? describeLeak(trace, lost) : describeHolders(trace, holds, seenUntil(trace, thread));
  return [{ ...found, explains: tasksAmong(graph, behind), related: found.related.concat(describeWaiters(graph, behind)) }];
}

/** For a lock whose request has failed after a while. */
function describeFailed(trace: Trace, lock: Lock): readonly Found[] {
  const endOf = (use: LockUse): Nanoseconds => {
    const wait = waitOfRequest(trace, use);
    return wait < 0 ? Number.NaN : trace.waits.endNs.at(wait);
  };
  const failed = lock.uses.findLast(
    (use) => use.kind === 'direct' && use.grantedNs === never && endOf(use) - use.requestedNs >= thresholds.minTimeoutNs.value,
  );
  if (failed === undefined) return [];
  const holds = holdersAt(lock, endOf(failed));
  if (holds.length === 0 || holds.length < peakHolders(lock) || holds.some(({ kind }) => kind === 'callback')) return [];
  // A function that holds the lock itself, such as a test of the timeout, knows why its request fails.
  if (holds.every(({ holder }) => holder === failed.requester)) return [];
  const lost = holds.filter((hold) => isLeaked(trace, hold) && trace.tasks.settledNs.at(hold.holder) < endOf(failed));
  const found = lost.length > 0 ? describeLeak(trace, lost) : describeHolders(trace, holds, endOf(failed));
  const gaveUp = translatableText('{0} gave up waiting here', capitalizedFunctionName(nameOfTask(trace, failed.requester)));
  return [{ ...found, related: found.related.concat(relatedAt(trace, failed.source, gaveUp)) }];
}

function describeLeak(trace: Trace, lost: readonly LockUse[]): Found {
  const { tasks, waits } = trace;
  const { hold, found } = describeMostFrequent(trace, lost);
  const values = [capitalizedFunctionName(found.name), nameOfSource(trace, hold.source)];
  const last = waits.source[tasks.lastWait[hold.holder]] ?? 0;
  const isElsewhere = placeOf(trace, last) !== placeOf(trace, hold.source);
  return {
    ...found,
    severity: 'error',
    message:
      outcomes[tasks.outcome[hold.holder]] === 'rejected'
        ? translatableText('{0} threw an error and never released the resource from {1}, so later calls are blocked.', ...values)
        : translatableText('{0} never released the resource from {1}, so later calls are blocked.', ...values),
    related: isElsewhere ? relatedAt(trace, last, translatableText('This was the last await of that call')) : [],
  };
}

function describeHolders(trace: Trace, holds: readonly LockUse[], atNs: Nanoseconds): Found {
  const { hold, found } = describeMostFrequent(trace, holds);
  const wait = waitsOf(trace, hold.holder).findLast((each) => trace.waits.startNs.at(each) <= atNs);
  const source = trace.waits.source[wait ?? -1] || hold.source;
  const values = [nameOfSource(trace, hold.source), functionName(found.name), { count: found.count }, { count: holds.length }];
  return {
    ...found,
    severity: 'information',
    message: translatableText('Calls are blocked at {0}: {1} holds {2} of {3} while it waits at {4}.', ...values, placeOf(trace, source)),
    related: relatedAt(trace, source, translatableText('{0} was still waiting here', capitalizedFunctionName(found.name))),
  };
}

/** The line that acquired most of `holds`. */
function describeMostFrequent(trace: Trace, holds: readonly LockUse[]) {
  const alike = [...Map.groupBy(holds, ({ source }) => source).values()].reduce((most, each) => (each.length > most.length ? each : most));
  const [hold] = alike;
  const evidence = alike.map(({ holder }): Evidence => ({ kind: 'task', index: holder }));
  return { hold, found: { ...foundAt(trace, 'exhausted', hold.holder, hold.source), count: alike.length, evidence } };
}

/**
 * Describes a lock or pool that has stopped granting requests, although its holders are unknown. Points to the last request that was
 * served: for a mutex, that of its holder.
 */
function describeLease(trace: Trace, { thread, served, blocked, behind }: StalledLease): Found {
  const graph = waitGraphOf(trace);
  const last = served.at(-1)!;
  const others = [...new Set(served.map((row) => row.source))].filter((site) => site !== last.source);
  // In a loop, the earlier request has the same site.
  const isNested = blocked[0].source !== last.source && behind.some((node) => graph.taskOf(node) === last.task);
  return {
    ...foundAt(trace, 'exhausted', last.task, last.source),
    severity: trace.threads[thread].isFinished ? 'error' : 'information',
    message: translatableText(
      'Calls are blocked at {0}: earlier calls probably did not release what they acquired there.',
      nameOfSource(trace, blocked[0].source),
    ),
    ...(isNested && describeNested(trace, last.task, blocked[0].source)),
    count: blocked.length,
    evidence: [{ kind: 'task', index: last.task }],
    explains: tasksAmong(graph, behind.concat(blocked.flatMap((row) => pendingCallOf(graph, thread, row)))),
    related: others
      .flatMap((site) => relatedAt(trace, site, translatableText('It is also acquired here')))
      .concat(describeWaiters(graph, behind)),
  };
}

function describeNested(trace: Trace, holder: TaskIndex, request: SourceIndex): Pick<Found, 'message' | 'suggestion'> {
  const values = [capitalizedFunctionName(nameOfTask(trace, holder)), nameOfSource(trace, request), placeOf(trace, request)];
  return {
    message: translatableText('{0} probably still holds the resource from {1}, and waits to acquire it again at {2}.', ...values),
    suggestion: translatableText('Pass on what the caller already holds, or release it before requesting it again.'),
  };
}

/** The call of `acquire` itself, if that is an async function in user code. With `then`, there is one more promise in between. */
function pendingCallOf(graph: WaitGraph, thread: ThreadIndex, request: LockObservation): readonly WaitNode[] {
  const { tasks } = graph.trace;
  const first = graph.needs.at(graph.ofPromiseId(thread, request.promise), 0);
  const call = graph.promiseOf(first) >= 0 ? graph.needs.at(first, 0) : first;
  return call >= 0 && tasks.parent[graph.taskOf(call)] === request.task ? [call] : [];
}
