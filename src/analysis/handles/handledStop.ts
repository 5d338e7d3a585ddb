// Finds the signals to stop that a program has handled, which its exit code does not show.

import { markCode } from '../../model/codes.ts';
import { clusterOf } from '../../model/contract/cluster.ts';
import { isDetached } from '../../model/contract/launch.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Thread, Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { eventsOfKind } from '../eventsOfKind.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface HandledStop {
  readonly signal: string;
  /** Just before the listeners were called. */
  readonly atNs: Nanoseconds;
}

const stopSignals: readonly string[] = ['SIGINT', 'SIGTERM'];

const stopsByThread = oncePerTrace((trace) => {
  const { detail, name } = trace.events;
  const isStop = (mark: EventIndex): boolean => detail[mark] === markCode.signal && stopSignals.includes(trace.strings[name[mark]]);
  return Map.groupBy(eventsOfKind(trace, 'mark').filter(isStop), (mark) => trace.threads[threadOfEvent(trace, mark)]);
});

/** In the order of their times. O(events) once per trace. */
export function stopsHandledBy(trace: Trace, thread: Thread): readonly HandledStop[] {
  const { name, timeNs } = trace.events;
  const marks = stopsByThread(trace).get(thread) ?? [];
  return marks.map((mark) => ({ signal: trace.strings[name[mark]], atNs: timeNs.at(mark) }));
}

/**
 * The last such signal of the program of a run that has ended. Null if there was none, or if the run has no single program: the nodes
 * of a cluster get a signal at the end of every run. O(events).
 */
export function handledStopOf(trace: Trace): HandledStop | null {
  const { header, threads } = trace;
  if (header.ended === null || isDetached(header.ended)) return null;
  if (header.merged !== undefined || isSimulated(header) || clusterOf(header.command) !== null) return null;
  // Of the programs that a shell has started, the last one decides how the run ends.
  const program = threads.findLast(({ creator, threadId }) => creator < 0 && threadId === 0);
  const stop = program && stopsHandledBy(trace, program).at(-1);
  if (stop === undefined) return null;
  // Ctrl+C reaches all processes at once, so a child can handle it before a launcher such as npm does.
  const others = threads.filter((thread) => thread !== program && thread.endNs >= stop.atNs);
  const alike = others.flatMap((thread) => stopsHandledBy(trace, thread)).filter(({ signal }) => signal === stop.signal);
  return alike.reduce((first, each) => (each.atNs < first.atNs ? each : first), stop);
}
