// Finds the handles that kept a thread running at a given time.

import { spanCode, taskCode } from '../../model/codes.ts';
import { type HandleKind, handleKinds } from '../../model/kinds/handleKinds.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { atomicsTime } from '../account/atomicsTime.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { threadHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { handleThingsOf } from '../things/recordedThings.ts';
import { stateAt } from '../things/thing.ts';
import { seenUntil } from '../traceEnd.ts';

/** The handles of one kind from one line of user code. */
export interface OpenHandle {
  readonly kind: HandleKind;
  /** The remote port of a socket; otherwise empty. */
  readonly port: string;
  readonly packageName?: string;
  readonly packageSource?: SourceIndex | undefined;
  readonly location: SourceLocation;
  readonly caller: SourceLocation | null;
  readonly sinceNs: Nanoseconds;
}

/** By thread: the end of its last gap, in which earlier handles may have been closed. */
const gapEnds = oncePerTrace(({ spans, threads }) => {
  const ends = new Float64Array(threads.length);
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.gap) ends[spans.thread[span]] = Math.max(ends[spans.thread[span]], spans.endNs.at(span));
  return ends;
});

/**
 * Those that were open during the whole range, in the order of `handleKinds`, one for each line. Without those for which no user code is
 * known to be responsible, such as the handles of a test runner. O(observations of the thread).
 */
export function handlesOpenDuring(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): readonly OpenHandle[] {
  const handles = (handleThingsOf(trace).get(thread) ?? [])
    .flatMap((thing) => {
      const { location, name, detail, caller, packageName = '' } = thing;
      const state = stateAt(thing, toNs);
      if (location === null || state?.step !== 'open' || state.timeNs > fromNs || state.timeNs < gapEnds(trace)[thread]) return [];
      const origin = { location, packageName, packageSource: state.packageSource, caller: sourceLocation(trace, caller) };
      return [{ kind: name as HandleKind, port: detail, ...origin, sinceNs: state.timeNs }];
    })
    .filter((handle) => handle.kind !== 'timeout' || !hasFired(trace, thread, handle, fromNs))
    .sort((a, b) => codeOf(handleKinds, a.kind) - codeOf(handleKinds, b.kind) || a.sinceNs - b.sinceNs);
  return Array.from(Map.groupBy(handles, ({ location }) => `${location.file}:${location.line}`).values(), ([first]) => first);
}

/** The tracer reads handles between the turns of the event loop, so a thread that blocks can't record that its timeouts are over. */
function hasFired(trace: Trace, thread: ThreadIndex, { location }: OpenHandle, atNs: Nanoseconds): boolean {
  const { tasks, slices, sources } = trace;
  const isBlocked = pointOfThread(trace, thread, atNs)?.atNs === atNs || atomicsTime(trace, thread, atNs - 1, atNs) > 0;
  if (!isBlocked || !threadHas(trace, thread, 'all records')) return false;
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.kind[task] !== taskCode.timer || tasks.thread[task] !== thread) continue;
    const isOver = slices.startNs.at(tasks.lastSlice[task]) <= atNs || tasks.settledNs.at(task) <= atNs;
    if (!isOver && (!isUserCall(trace, task) || sources.line[tasks.source[task]] === location.line)) return false;
  }
  return true;
}

/** Whether a server is open to which no line of user code has led, as when a framework starts the program. */
export function hasServerOfPackage(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): boolean {
  const things = handleThingsOf(trace).get(thread) ?? [];
  return things.some((thing) => thing.name === 'server' && thing.location === null && stateAt(thing, atNs)?.step === 'open');
}

/** Only a server that user code has created counts. */
export function isListening(trace: Trace, thread: ThreadIndex): boolean {
  const endNs = seenUntil(trace, thread);
  return handlesOpenDuring(trace, thread, endNs, endNs).some(({ kind }) => kind === 'server');
}

export function hasListeningThread(trace: Trace): boolean {
  return trace.threads.some((_, thread) => isListening(trace, thread));
}
