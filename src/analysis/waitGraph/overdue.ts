// Decides whether a wait at the end of a trace had lasted too long to be merely in progress.

import { taskCode } from '../../model/codes.ts';
import { testRunners } from '../../model/testRunners.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activityOutcomes, spanKinds } from '../../model/vocabulary.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { ownerOf } from '../attribution/owners.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { seenUntil } from '../traceEnd.ts';

interface ThreadSpans {
  /** The end of the last pause in a debugger, or of the last gap. */
  resumedNs: Nanoseconds;
  /** The end of the last test that timed out. */
  timedOutNs: Nanoseconds;
}

/** A program that is stopped is in the middle of its work, so a wait or a state counts only once it has lasted this long. */
export const longWaitNs: Nanoseconds = 1e9;

const spansByThread = oncePerTrace((trace): readonly ThreadSpans[] => {
  const { spans, threads } = trace;
  const found = threads.map((): ThreadSpans => ({ resumedNs: 0, timedOutNs: 0 }));
  for (let span = 0; span < spans.count; span++) {
    const own = found[spans.thread[span]];
    const kind = spanKinds[spans.kind[span]];
    if (kind === 'paused' || kind === 'gap')
      own.resumedNs = Math.max(own.resumedNs, spans.endNs.at(span) || runOf(trace, spans.thread[span]).durationNs);
    if (hasTimedOut(trace, span)) own.timedOutNs = Math.max(own.timedOutNs, spans.endNs.at(span));
  }
  return found;
});

/** Whether, after `sinceNs`, the thread ran out of work, a test timed out, or `limitNs` passed. */
export function isOverdue(trace: Trace, thread: ThreadIndex, sinceNs: Nanoseconds, limitNs: Nanoseconds = longWaitNs): boolean {
  const { resumedNs, timedOutNs } = spansByThread(trace)[thread];
  return trace.threads[thread].isFinished || timedOutNs > sinceNs || seenUntil(trace, thread) - Math.max(sinceNs, resumedNs) >= limitNs;
}

/** The threads with a worker or child process that was still doing something shortly before their end. */
export const withActiveChild: (trace: Trace) => ReadonlySet<ThreadIndex> = oncePerTrace((trace) => {
  const children = trace.threads.filter(({ creator, eventCount }) => creator >= 0 && eventCount > 0);
  const active = children.filter((child) => !isOverdue(trace, child.creator, trace.events.timeNs.at(eventAt(child, child.eventCount))));
  return new Set(active.map(({ creator }) => creator));
});

/** Whether the task is the function of a test that timed out, or of a test or request that never ended. */
export function hungActivityOf(trace: Trace, task: TaskIndex): 'timedOut' | 'unfinished' | null {
  const { kind, parent } = trace.tasks;
  const span = ownerOf(trace, task)?.span ?? -1;
  if (span < 0 || kind[parent[task]] === taskCode['async function']) return null;
  if (hasTimedOut(trace, span)) return 'timedOut';
  return activityOutcomes[trace.spans.outcome[span]] === 'unfinished' ? 'unfinished' : null;
}

/** The start of the first test or request of a thread that never ended; infinite if all did. */
export function unfinishedSince(trace: Trace, thread: ThreadIndex): Nanoseconds {
  const span = activitiesOf(trace)[thread].find((each) => activityOutcomes[trace.spans.outcome[each]] === 'unfinished');
  return span === undefined ? Number.POSITIVE_INFINITY : trace.spans.startNs.at(span);
}

function hasTimedOut({ spans, strings }: Trace, span: SpanIndex): boolean {
  return activityOutcomes[spans.outcome[span]] === 'failed' && testRunners.some(({ timeout }) => timeout.test(strings[spans.detail[span]]));
}
