// The parts of a finding that the rules `never-settled` and `exited-early` share.

import { isLibraryDriver } from '../../model/kinds/drivers.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { findPendingPromise } from '../../model/trace/pendingPromise.ts';
import { factsAt, nameOfSource } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { driverOf } from '../drivers.ts';
import { relatedAt } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { describeServiceWait, serviceWaitOf } from '../services/serviceWaits.ts';
import { isGenerator } from '../waitGraph/addGenerators.ts';
import { describeWaiters, evidenceOf, foundAt, placeOf, sourceOfWait, tasksAmong } from '../waitGraph/describeWaits.ts';
import { never } from '../waitGraph/lock.ts';
import { threadOfUse } from '../waitGraph/lockFacts.ts';
import { reachable } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitNode } from '../waitGraph/waitNode.ts';
import { webLocksOf } from '../waitGraph/webLockUses.ts';
import type { Unsettled } from './findUnsettled.ts';

export function describeUnsettled(trace: Trace, unsettled: Unsettled): Omit<Found, 'message' | 'severity'> {
  const { ending, waiting, behind } = unsettled;
  const graph = waitGraphOf(trace);
  const creation = creationElsewhere(trace, unsettled);
  const origin =
    creation === 0
      ? relatedAt(trace, returningCall(trace, unsettled), translatableText('The promise was returned here'))
      : relatedAt(trace, creation, translatableText('The promise was created here'));
  return {
    ...foundAt(trace, ending, graph.taskOf(waiting[0]), sourceOfWait(graph, waiting[0])),
    count: waiting.length,
    evidence: evidenceOf(graph, waiting),
    explains: tasksAmong(graph, waiting, behind),
    related: origin.concat(describeWaiters(graph, behind)),
  };
}

/** What the calls wait for; null if their line says all that is known. */
export function describeAwaited(trace: Trace, unsettled: Unsettled): TranslatableText | null {
  const { event, timer, waiting } = unsettled;
  if (event !== '') return translatableText('the event "{0}"', event);
  if (waitsForWebLock(trace, unsettled)) return translatableText('a Web Lock');
  const service = serviceWaitOf(trace, waitGraphOf(trace).waitOf(waiting[0]));
  if (service?.basis === 'recorded') return describeServiceWait(trace, service);
  if (service !== null) return translatableText('a command, probably {0}', describeServiceWait(trace, service));
  if (timer >= 0)
    return trace.threads[waitGraphOf(trace).threadOf(waiting[0])].isFinished
      ? translatableText('an unreferenced timer')
      : translatableText('a timer');
  if (waitsForDriver(trace, unsettled))
    return isLibraryDriver(driverOf(trace, waitGraphOf(trace).taskOf(waiting[0])))
      ? translatableText('a value for this yield, unless it had failed or was interrupted there')
      : translatableText('a value for this yield');
  const source = creationElsewhere(trace, unsettled);
  if (source !== 0) return translatableText('the promise created at {0}', placeOf(trace, source));
  const call = returningCall(trace, unsettled);
  const { calledPackage } = factsAt(trace, call);
  if (calledPackage && /^(?:then|catch|finally)$/.test(nameOfSource(trace, call)))
    return translatableText('the result of the call into the package {0} at {1}', calledPackage, placeOf(trace, call));
  return call === 0 ? null : translatableText('the promise that {0} returned at {1}', nameOfSource(trace, call), placeOf(trace, call));
}

/** Whether their thread has run out of work while the request for the lock was queued. */
export function waitsForWebLock(trace: Trace, { waiting: [first] }: Unsettled): boolean {
  const graph = waitGraphOf(trace);
  const thread = graph.threadOf(first);
  if (!trace.threads[thread].isFinished) return false;
  const requests = webLocksOf(trace).flatMap(({ uses }) =>
    uses.filter((use) => use.grantedNs === never && threadOfUse(trace, use) === thread),
  );
  return requests.some(({ promise }) => graph.needs.of(first).includes(graph.ofPromiseId(thread, promise)));
}

/** Whether they are generators that have yielded something other than a promise. */
export function waitsForDriver(trace: Trace, { promise, waiting }: Unsettled): boolean {
  return promise === null && isGenerator(waitGraphOf(trace), waiting[0]);
}

const callsByPromise = oncePerTrace((trace): ReadonlyMap<WaitNode, SourceIndex> => {
  const graph = waitGraphOf(trace);
  const { pendingPromises, tasks } = trace;
  const kept = observationsOf(trace, 'promiseKept').map(
    ({ task, promise, source }) => [findPendingPromise(pendingPromises, tasks.thread[task], promise), source] as const,
  );
  // Later calls have only passed the promise on.
  return new Map(kept.flatMap(([row, source]) => (row < 0 ? [] : [[graph.ofPromise(row), source] as const])).reverse());
});

/** The user's call that has returned a pending promise of a library, which the first task needs; 0 if unknown. */
function returningCall(trace: Trace, { promise, waiting: [first] }: Unsettled): SourceIndex {
  const [graph, calls] = [waitGraphOf(trace), callsByPromise(trace)];
  if (promise?.source || calls.size === 0) return 0;
  const needed = reachable([first], (node) => graph.needs.of(node).filter((need) => !graph.isTask(need)), new Set());
  return needed.map((node) => calls.get(node)).find(Boolean) ?? 0;
}

function creationElsewhere(trace: Trace, { promise, waiting }: Unsettled): SourceIndex {
  return promise === null || placeOf(trace, promise.source) === placeOf(trace, sourceOfWait(waitGraphOf(trace), waiting[0]))
    ? 0
    : promise.source;
}
