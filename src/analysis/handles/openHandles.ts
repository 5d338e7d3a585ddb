// Finds the handles that kept a thread running at a given time.

import type { ObservationIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type HandleKind, handleKinds } from '../../model/kinds/handleKinds.ts';
import { observationKinds } from '../../model/kinds/observationKinds.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import { awaitBehind } from '../causes/awaitBehind.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { watchCallBehind } from './watchCalls.ts';

/** The handles of one kind from one line of user code. */
export interface OpenHandle {
  readonly kind: HandleKind;
  /** The remote port of a socket; otherwise empty. */
  readonly port: string;
  readonly location: SourceLocation;
  readonly caller: SourceLocation | null;
}

const gap = codeOf(spanKinds, 'gap');

const rowsByThread = oncePerTrace((trace) =>
  Map.groupBy(
    observationsOf(trace, 'handleCreated', 'handlesOpen', 'handlesReleased'),
    (row) => trace.tasks.thread[trace.observations.task[row]],
  ),
);

/** By thread: the end of its last gap, in which earlier handles may have been closed. */
const gapEnds = oncePerTrace(({ spans, threads }) => {
  const ends = new Float64Array(threads.length);
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === gap) ends[spans.thread[span]] = Math.max(ends[spans.thread[span]], spans.endNs.at(span));
  return ends;
});

/** Those that were open during the whole range, in the order of `handleKinds`, one for each line. O(observations of the thread). */
export function handlesOpenDuring(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): readonly OpenHandle[] {
  const { kind, object, timeNs, value } = trace.observations;
  const created = new Map<number, ObservationIndex>();
  const open = new Map<number, readonly ObservationIndex[]>();
  const knownFromNs = gapEnds(trace)[thread];
  for (const row of rowsByThread(trace).get(thread) ?? []) {
    if (timeNs.at(row) > toNs) break;
    const name = observationKinds[kind[row]];
    if (name === 'handleCreated') created.set(object[row], row);
    else if (name === 'handlesReleased') open.delete(object[row]);
    else if (timeNs.at(row) <= fromNs && timeNs.at(row) >= knownFromNs) open.set(object[row], [open.get(object[row])?.[0] ?? row, row]);
  }
  const handles = Array.from(open.values())
    .sort(([a], [b]) => value[a] - value[b])
    .flatMap(([first, last]) => describeHandle(trace, first, last, created.get(object[first])) ?? []);
  return Array.from(Map.groupBy(handles, ({ location }) => `${location.file}:${location.line}`).values(), ([first]) => first);
}

/** Null if no user code is known to be responsible, as for the handles of a test runner. */
function describeHandle(
  trace: Trace,
  first: ObservationIndex,
  last: ObservationIndex,
  created: ObservationIndex | undefined,
): OpenHandle | null {
  const { name, source, task, timeNs, value } = trace.observations;
  const wait = created === undefined ? -1 : awaitBehind(trace, task[created], timeNs.at(created));
  const kind = handleKinds[value[first]];
  const call = created !== undefined && kind === 'watcher' ? watchCallBehind(trace, task[created]) : 0;
  const location = sourceLocation(trace, call || (wait < 0 ? source[first] : trace.waits.source[wait]));
  if (location === null || kind === undefined) return null;
  return { kind, port: trace.strings[name[first]], location, caller: last === first ? null : sourceLocation(trace, source[last]) };
}
