// Finds the synchronous calls that the tracer has timed: those that run a child process, and the statements of SQLite.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { isSynchronous } from '../../model/trace/commands.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface BlockingCall extends TimeRange {
  readonly kind: 'child' | 'statement';
  /** `execSync git`, or `SQLite SELECT orders` */
  readonly name: string;
  /** The line of the call; 0 if unknown. */
  readonly source: SourceIndex;
}

/** By thread, in order of time and without overlaps. O(calls × log calls). */
export const blockingCallsOf: (trace: Trace) => readonly (readonly BlockingCall[])[] = oncePerTrace((trace) => {
  const { spans, strings, tasks, threads } = trace;
  const calls = threads.map((): BlockingCall[] => []);
  for (const { task, name, source, startNs, timeNs } of observationsOf(trace, 'syncChild'))
    calls[tasks.thread[task]].push({ kind: 'child', name, source, fromNs: startNs, toNs: timeNs });
  for (const { span, source } of (trace.commands ?? []).filter(isSynchronous)) {
    const range = { fromNs: spans.startNs.at(span), toNs: spans.endNs.at(span) };
    calls[spans.thread[span]].push({ kind: 'statement', name: strings[spans.name[span]], source, ...range });
  }
  return calls.map(withoutNested);
});

/** A function of the user that SQLite calls can make a further call. Its time belongs to the outer statement. */
function withoutNested(calls: readonly BlockingCall[]): readonly BlockingCall[] {
  const outer: BlockingCall[] = [];
  for (const call of calls.toSorted((a, b) => a.fromNs - b.fromNs))
    if (call.toNs > call.fromNs && call.fromNs >= (outer.at(-1)?.toNs ?? 0)) outer.push(call);
  return outer;
}

/** The calls that overlap a time of a thread, cut to that time. O(log calls + result). */
export function blockingCallsIn(trace: Trace, thread: ThreadIndex, { fromNs, toNs }: TimeRange): readonly BlockingCall[] {
  const calls = blockingCallsOf(trace)[thread];
  const first = countBefore(calls.length, (at) => calls[at].toNs <= fromNs);
  const end = countBefore(calls.length, (at) => calls[at].fromNs < toNs);
  return calls.slice(first, end).map((call) => ({ ...call, fromNs: Math.max(fromNs, call.fromNs), toNs: Math.min(toNs, call.toNs) }));
}

/** One of the calls with the name and line that have together taken more than half of a time. */
export function mainBlockingCall(trace: Trace, thread: ThreadIndex, range: TimeRange): BlockingCall | undefined {
  const repeats = Map.groupBy(blockingCallsIn(trace, thread, range), ({ name, source }) => `${source} ${name}`);
  const timeOf = (calls: readonly BlockingCall[]): number => calls.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
  return [...repeats.values()].find((calls) => 2 * timeOf(calls) > range.toNs - range.fromNs)?.[0];
}
