// Lists the functions and requests that a run has put to the test, so that a finding of an earlier run can count as gone while a server still runs.

import { activityCode, functionCodes, servedCodes, spanCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { siteKinds } from '../../model/facts/sites.ts';
import type { SourceIndex, SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { outcomes } from '../../model/vocabulary.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { ownerOf } from '../attribution/owners.ts';
import { threadHas } from '../coverage.ts';
import type { Recurrence } from '../findings/finding.ts';

export interface ExercisedFunction {
  /** Empty for a request. */
  readonly file: string;
  readonly name: string;
  /** `overlap` includes `call`. */
  readonly condition: Recurrence;
}

export type UncalledFunctions = Readonly<Record<string, readonly string[]>>;

/** Only the latest requests count, because a live trace is read again and again. */
const maxRequests = 1000;

interface Calls {
  readonly first: TaskIndex;
  /** Of the calls so far, the one that has returned last. */
  last: TaskIndex;
  haveOverlapped: boolean;
}

/** Only calls count that have returned, on threads with all records, because only there would a rule have seen the problem. O(tasks). */
export function findExercisedFunctions(trace: Trace, isCounted: (thread: ThreadIndex) => boolean): readonly ExercisedFunction[] {
  const { tasks } = trace;
  const byThread = trace.threads.map((_, thread) =>
    isCounted(thread) && threadHas(trace, thread, 'all records') ? new Map<SourceIndex, Calls>() : null,
  );
  for (let task = 0; task < tasks.count; task++) {
    const bySource = byThread[tasks.thread[task]];
    const hasReturned = functionCodes.has(tasks.kind[task]) && outcomes[tasks.outcome[task]] === 'fulfilled';
    if (bySource === null || !hasReturned || !isUserCall(trace, task) || bySource.get(tasks.source[task])?.haveOverlapped) continue;
    const calls = entryOf(bySource, tasks.source[task], () => ({ first: task, last: task, haveOverlapped: false }));
    calls.haveOverlapped = task !== calls.last && startOfNeed(trace, task, calls.last) < tasks.settledNs.at(calls.last);
    if (tasks.settledNs.at(task) > tasks.settledNs.at(calls.last)) calls.last = task;
  }
  const functions = byThread.flatMap((bySource) =>
    Array.from(bySource ?? [], ([source, { first, haveOverlapped }]) => ({
      file: sourceLocation(trace, source)!.file,
      name: trace.strings[tasks.name[first]],
      condition: haveOverlapped ? ('overlap' as const) : ('call' as const),
    })),
  );
  return [...functions, ...findAnsweredRequests(trace, isCounted)];
}

/** For each file with recorded code, the names of its async functions that no thread has called. O(tasks + sources). */
export function findUncalledFunctions({ sources, strings, tasks }: Trace): UncalledFunctions {
  const keyOf = (source: SourceIndex): string => `${sources.file[source]} ${sources.name[source]}`;
  const called = new Set(Array.from(new Set(tasks.source), keyOf));
  const byFile = new Map<string, string[]>();
  for (let source = 1; source < sources.count; source++) {
    const names = entryOf(byFile, strings[sources.file[source]], () => []);
    const isAsync = siteKinds[sources.kind[source]] === 'async function';
    if (isAsync && !called.has(keyOf(source))) names.push(strings[sources.name[source]]);
  }
  return Object.fromEntries(byFile);
}

/** Undefined for a job or a message, whose name says nothing about its input. */
export function nameOfRepeatable(trace: Trace, span: SpanIndex): string | undefined {
  const kind = trace.spans.kind[span];
  return kind === spanCode.request || kind === spanCode.operation ? exactNameOf(trace, span) : undefined;
}

function findAnsweredRequests(trace: Trace, isCounted: (thread: ThreadIndex) => boolean): readonly ExercisedFunction[] {
  const { count, outcome, thread } = trace.spans;
  const names: string[] = [];
  for (let span = count - 1; span >= 0 && names.length < maxRequests; span--) {
    const name = outcome[span] === activityCode.succeeded && isCounted(thread[span]) ? nameOfRepeatable(trace, span) : undefined;
    if (name !== undefined) names.push(name);
  }
  return Array.from(new Set(names), (name) => ({ file: '', name, condition: 'request' }));
}

/** The start of a call, or of its request if `earlier` works for another one: a lock keeps the calls apart, but not their requests. */
function startOfNeed(trace: Trace, call: TaskIndex, earlier: TaskIndex): Nanoseconds {
  const span = ownerOf(trace, call)?.span ?? -1;
  const isOfOtherRequest = span >= 0 && servedCodes.has(trace.spans.kind[span]) && ownerOf(trace, earlier)?.span !== span;
  return isOfOtherRequest ? trace.spans.startNs.at(span) : trace.tasks.createdNs.at(call);
}
