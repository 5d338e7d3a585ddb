// Finds the handles that kept a thread running at a given time.

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { type HandleKind, handleKinds } from '../../model/kinds/handleKinds.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { findAncestor } from '../ancestors.ts';
import { awaitBehind } from '../blocks/awaitBehind.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { seenUntil } from '../traceEnd.ts';

/** The handles of one kind from one line of user code. */
export interface OpenHandle {
  readonly kind: HandleKind;
  /** The remote port of a socket; otherwise empty. */
  readonly port: string;
  readonly location: SourceLocation;
  readonly caller: SourceLocation | null;
}

type Opened = Observation<'handlesOpen'> & { readonly caller: SourceIndex };

const rowsByThread = oncePerTrace((trace) => byThread(trace, observationsOf(trace, 'handleCreated', 'handlesOpen', 'handlesReleased')));

/** By thread: the end of its last gap, in which earlier handles may have been closed. */
const gapEnds = oncePerTrace(({ spans, threads }) => {
  const ends = new Float64Array(threads.length);
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.gap) ends[spans.thread[span]] = Math.max(ends[spans.thread[span]], spans.endNs.at(span));
  return ends;
});

/** Those that were open during the whole range, in the order of `handleKinds`, one for each line. O(observations of the thread). */
export function handlesOpenDuring(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): readonly OpenHandle[] {
  const created = new Map<number, Observation>();
  const open = new Map<number, Opened>();
  const knownFromNs = gapEnds(trace)[thread];
  for (const row of rowsByThread(trace).get(thread) ?? []) {
    if (row.timeNs > toNs) break;
    if (row.kind === 'handleCreated') created.set(row.group, row);
    else if (row.kind === 'handlesReleased') open.delete(row.group);
    else if (row.timeNs <= fromNs && row.timeNs >= knownFromNs)
      open.set(row.group, row.isCaller && open.has(row.group) ? { ...open.get(row.group)!, caller: row.source } : { ...row, caller: 0 });
  }
  const handles = Array.from(open.values())
    .sort((a, b) => codeOf(handleKinds, a.handle) - codeOf(handleKinds, b.handle))
    .flatMap((opened) => describeHandle(trace, opened, created.get(opened.group)) ?? []);
  return Array.from(Map.groupBy(handles, ({ location }) => `${location.file}:${location.line}`).values(), ([first]) => first);
}

/** Null if no user code is known to be responsible, as for the handles of a test runner. */
function describeHandle(
  trace: Trace,
  { handle: kind, source, remotePort, caller }: Opened,
  created: Observation | undefined,
): OpenHandle | null {
  const wait = created === undefined ? -1 : awaitBehind(trace, created.task, created.timeNs);
  const call = created !== undefined && kind === 'watcher' ? watchCallBehind(trace, created.task) : 0;
  const location = sourceLocation(trace, call || (wait < 0 ? source : trace.waits.source[wait]));
  return location && { kind, port: remotePort, location, caller: sourceLocation(trace, caller) };
}

const callsByTask = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'watchRequested'), (row) => row.task));

/**
 * Finds the call of `watch` in user code for which a library has created a file watcher.
 * The call that started the work that led to `task`; 0 if there is none.
 */
function watchCallBehind(trace: Trace, task: TaskIndex): SourceIndex {
  const { parent, createdNs } = trace.tasks;
  const callBefore = (child: TaskIndex): SourceIndex =>
    parent[child] < 0 ? 0 : nextCallInSlice(trace, parent[child], createdNs.at(child));
  const child = findAncestor(trace, task, (at) => callBefore(at) !== 0);
  return child < 0 ? 0 : callBefore(child);
}

function nextCallInSlice(trace: Trace, task: TaskIndex, fromNs: Nanoseconds): SourceIndex {
  const calls = callsByTask(trace).get(task) ?? [];
  const call = calls[countBefore(calls.length, (at) => calls[at].timeNs < fromNs)];
  if (call === undefined) return 0;
  const waits = waitsOf(trace, task);
  const resumesUntil = (ns: Nanoseconds): number => countBefore(waits.length, (at) => trace.waits.endNs.at(waits[at]) <= ns);
  return resumesUntil(fromNs) === resumesUntil(call.timeNs) ? call.source : 0;
}

/** Only a server that user code has created counts. */
export function isListening(trace: Trace, thread: ThreadIndex): boolean {
  const endNs = seenUntil(trace, thread);
  return handlesOpenDuring(trace, thread, endNs, endNs).some(({ kind }) => kind === 'server');
}

export function hasListeningThread(trace: Trace): boolean {
  return trace.threads.some((_, thread) => isListening(trace, thread));
}
