// Adds to the wait-for graph that a promise needs the queued job which would settle it.
//
// No record links a promise of `Promise.withResolvers()` to the code that will call its `resolve`. Three facts together do: the heap
// snapshot shows the variable or field that retains it, the job calls `resolve` or `reject` through that name, and the call that has
// queued the job has also created the promise.

import type { Observation } from '../../model/facts/observations.ts';
import { findPendingPromise } from '../../model/trace/pendingPromise.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import { observationsOf } from '../observations.ts';
import type { LockUse } from './lock.ts';
import type { WaitGraph } from './waitNode.ts';

type Holder = Observation<'holder'>;

/** Call it after the locks were added. O(holders + requests). */
export function addSettlingJobs(trace: Trace, graph: WaitGraph): void {
  const settling = [...graph.requests].filter(([, { source }]) => factsAt(trace, source).settles !== undefined);
  if (settling.length === 0) return;

  const { pendingPromises, tasks } = trace;
  const byRequester = Map.groupBy(settling, ([, { requester }]) => requester);
  const rowOf = ({ task, promise }: Holder): number => findPendingPromise(pendingPromises, tasks.thread[task], promise);
  for (const [row, holders] of Map.groupBy(observationsOf(trace, 'holder'), rowOf)) {
    const promise = graph.ofPromise(row);
    if (promise < 0 || graph.needs.count(promise) > 0) continue;

    const requester = findAncestor(trace, pendingPromises.creator[row], (task) => byRequester.has(task));
    const found = byRequester.get(requester)?.find(([, job]) => holders.every((holder) => settlesThrough(trace, job, holder)));
    if (found === undefined) continue;
    graph.needs.set(promise, [found[0]]);
    graph.settlingJobs.set(promise, found[1]);
  }
}

/** False for a timer or a listener, which can settle the promise without the job. */
function settlesThrough(trace: Trace, job: LockUse, { holder, variable, fields }: Holder): boolean {
  const path = [variable, ...fields.split(/[.[\]]/)];
  const names = factsAt(trace, job.source).settles!.split(',');
  return holder === 'object' && names.some((name) => path.includes(name));
}
