// Decides whether the other runs of a merged trace can have affected a run.

import { localMatchings, transportTraits } from '../model/kinds/transports.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import { partOfRun, programThreadOf } from '../model/trace/runs.ts';
import { threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { transports } from '../model/vocabulary.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** The main threads of the runs that have a message with another run, or one whose other side may be in a gap of another run. */
const runsInContact = oncePerTrace((trace) => {
  const { messages } = trace;
  const found = new Set<ThreadIndex>();
  const runAt = (event: number): ThreadIndex => (event < 0 ? -1 : programThreadOf(trace, threadOfEvent(trace, event)));
  for (let message = 0; message < messages.count; message++) {
    if (localMatchings.has(transportTraits[transports[messages.transport[message]]]?.matching)) continue;
    const [from, to] = [runAt(messages.send[message]), runAt(messages.receive[message])];
    if (from !== to) found.add(from).add(to);
  }
  return found;
});

/** Whether the threads can have affected each other. O(messages) once per merged trace. */
export function mayBeInContact(trace: Trace, a: ThreadIndex, b: ThreadIndex): boolean {
  const runs = [programThreadOf(trace, a), programThreadOf(trace, b)];
  return runs[0] === runs[1] || runs.every((run) => runsInContact(trace).has(run));
}

/** What must be complete to know all causes of these threads: their run if it kept to itself, and otherwise the whole trace. */
export function partWithContacts(trace: Trace, threads: readonly ThreadIndex[]): Pick<Trace, 'header' | 'threads'> {
  if (trace.header.merged === undefined) return trace;
  const runs = [...new Set(threads.map((thread) => programThreadOf(trace, thread)))];
  return runs.length === 1 && !runsInContact(trace).has(runs[0]) ? partOfRun(trace, runs[0]) : trace;
}

/** Like {@link partWithContacts}, for the threads with annotations. */
export function partWithNodes(trace: Trace): Pick<Trace, 'header' | 'threads'> {
  return partWithContacts(
    trace,
    [...trace.threads.keys()].filter((thread) => trace.threads[thread].node?.annotations.length),
  );
}
