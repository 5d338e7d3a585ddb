// Adds to the wait-for graph that a promise needs the `then` to which its executor has passed `resolve`.

import { entryOf } from '../../model/entryOf.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { WaitGraph } from './waitNode.ts';

/** Call it after the locks were added, which explain such a promise better. O(promises of the threads that have pending ones). */
export function addForwardedPromises(trace: Trace, graph: WaitGraph): void {
  const { source, creator, rowsById } = trace.pendingPromises;
  if (!Array.prototype.some.call(source, (site: number) => factsAt(trace, site).forwarding !== undefined)) return;

  // An executor runs at once, so its `then` belongs to the last promise that its task has created at that place.
  const latest = new Map<string, number[]>();
  for (const rows of rowsById.values()) {
    for (const row of rows.filter((each) => each >= 0)) {
      const { forwarding, builtin } = factsAt(trace, source[row]);
      if (forwarding === undefined) continue;
      const created = entryOf(latest, `${creator[row]} ${trace.sources.file[source[row]]} ${forwarding}`, () => []);
      if (builtin === 'Promise') created.push(row);
      const promise = builtin === 'Promise' ? -1 : graph.ofPromise(created.pop() ?? -1);
      if (promise >= 0 && graph.needs.count(promise) === 0) graph.needs.set(promise, [graph.ofPromise(row)]);
    }
  }
}
