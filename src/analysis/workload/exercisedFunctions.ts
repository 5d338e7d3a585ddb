// Lists the functions that a run has put to the test, so that a finding of an earlier run can count as gone while a server still runs.

import { functionCodes, servedCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { outcomes } from '../../model/vocabulary.ts';
import { ownerOf } from '../attribution/owners.ts';
import { threadHas } from '../coverage.ts';
import type { Recurrence } from '../findings/finding.ts';

export interface ExercisedFunction {
  readonly file: string;
  readonly name: string;
  /** `overlap` includes `call`. */
  readonly condition: Recurrence;
}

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
  return byThread.flatMap((bySource) =>
    Array.from(bySource ?? [], ([source, { first, haveOverlapped }]) => ({
      file: sourceLocation(trace, source)!.file,
      name: trace.strings[tasks.name[first]],
      condition: haveOverlapped ? ('overlap' as const) : ('call' as const),
    })),
  );
}

/** The start of a call, or of its request if `earlier` works for another one: a lock keeps the calls apart, but not their requests. */
function startOfNeed(trace: Trace, call: TaskIndex, earlier: TaskIndex): Nanoseconds {
  const span = ownerOf(trace, call)?.span ?? -1;
  const isOfOtherRequest = span >= 0 && servedCodes.has(trace.spans.kind[span]) && ownerOf(trace, earlier)?.span !== span;
  return isOfOtherRequest ? trace.spans.startNs.at(span) : trace.tasks.createdNs.at(call);
}
