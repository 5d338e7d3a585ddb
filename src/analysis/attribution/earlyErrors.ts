// Finds the calls that have begun between the error of a statement and the end of its answer.
//
//     read 1: the error ── rejects the UPDATE ── await ROLLBACK, which the library queues
//     read 2: the end of that answer ── writes the ROLLBACK
//
// The socket alone leads from read 2 back to read 1, and so past the function that has waited for the UPDATE.

import type { WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { callsOf } from './commandCalls.ts';
import { connectionsOf, endedAt, hasFailed } from './commandFacts.ts';

/** By the wait of such a call: when the answer was complete. O(commands). */
export const waitsBehindErrors: (trace: Trace) => ReadonlyMap<WaitIndex, Nanoseconds> = oncePerTrace((trace) => {
  const found = new Map<WaitIndex, Nanoseconds>();
  for (const commands of connectionsOf(trace)) {
    for (const [at, failed] of commands.entries()) {
      if (!hasFailed(trace, failed) || failed.settle < 0) continue;
      const wait = callsOf(trace).byCommand.get(commands[at + 1])?.wait ?? -1;
      if (wait < 0) continue;
      const startNs = trace.waits.startNs.at(wait);
      if (trace.events.timeNs.at(failed.settle) <= startNs && startNs < endedAt(trace, failed)) found.set(wait, endedAt(trace, failed));
    }
  }
  return found;
});
