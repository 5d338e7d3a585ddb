// Links the tasks that were created right after the start of a test or request, once per trace. No record connects the two.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { eventKinds, taskKinds } from '../../model/vocabulary.ts';
import { isThrottled, threadHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../spansByThread.ts';

/**
 * - `certain`: the task was created right after the start, and the thread records everything that could have come between
 * - `presumed`: its time fits, and no recorded work contradicts
 * - `possible`: its time fits, but other work came between, or could fit as well
 */
type Basis = 'certain' | 'presumed' | 'possible';

export interface ActivityLink {
  readonly task: TaskIndex;
  /** −1 if there is none, or if an async function has called the task. */
  readonly span: SpanIndex;
  readonly basis: Basis;
  /** If only a first part of the task belongs to the activity: the end of that part. */
  readonly untilNs?: Nanoseconds;
}

/** By thread, in the order of their starts. */
export const activitiesOf: ReturnType<typeof spansByThread> = spansByThread('test', 'request');

/** A throttled thread has no records of most other work in between. */
const maxDelayNs = { throttled: 300_000, other: 1e9 };

/** The links that are better than `possible`. O(events of the threads with activities). */
const linksOf = oncePerTrace((trace) => {
  const links = { byTask: new Map<TaskIndex, ActivityLink>(), bySpan: new Map<SpanIndex, ActivityLink[]>() };
  for (const thread of trace.threads.keys()) {
    for (const link of linksInThread(trace, thread)) {
      links.byTask.set(link.task, link);
      entryOf(links.bySpan, link.span, () => []).push(link);
    }
  }
  return links;
});

/** The tasks that were created after the start of an activity, before anything else arrived or resumed. */
function* linksInThread(trace: Trace, thread: ThreadIndex): Generator<ActivityLink> {
  const { events, spans, tasks, threads } = trace;
  const own = activitiesOf(trace)[thread];
  const basis = threadHas(trace, thread, 'level full') ? 'certain' : 'presumed';
  let [next, span, untilNs] = [0, -1, -1];
  for (let sequence = 1; own.length > 0 && sequence <= threads[thread].eventCount; sequence++) {
    const event = eventAt(threads[thread], sequence);
    const [kind, task, timeNs] = [eventKinds[events.kind[event]], events.task[event], events.timeNs.at(event)];
    while (next < own.length && spans.startNs.at(own[next]) <= timeNs) {
      span = own[next++];
      untilNs = spans.startNs.at(span) + maxDelayNs[isThrottled(trace, span) ? 'throttled' : 'other'];
    }
    if (timeNs > untilNs) continue;
    if (kind === 'receive' || (kind === 'wake' && tasks.createdNs.at(task) < spans.startNs.at(span))) untilNs = -1;
    else if (kind === 'create' && canBelongTo(trace, task, span)) yield { task, span, basis };
  }
}

function canBelongTo({ spans, tasks }: Trace, task: TaskIndex, span: SpanIndex): boolean {
  return !(spans.endNs.at(span) < tasks.createdNs.at(task)) && taskKinds[tasks.kind[tasks.parent[task]]] !== 'async function';
}

/** Without a better link: the activity that was the last one to start, and was still open. */
export function linkOfTask(trace: Trace, task: TaskIndex): ActivityLink {
  const link = linksOf(trace).byTask.get(task);
  if (link !== undefined) return link;
  const last = lastOpenAt(trace, activitiesOf(trace)[trace.tasks.thread[task]], trace.tasks.createdNs.at(task));
  return { task, span: last >= 0 && canBelongTo(trace, task, last) ? last : -1, basis: 'possible' };
}

/** The last of `sorted` that has started by a time; −1 if there is none, or it has ended before. */
export function lastOpenAt({ spans }: Trace, sorted: readonly SpanIndex[], atNs: Nanoseconds): SpanIndex {
  const last = sorted[countBefore(sorted.length, (at) => spans.startNs.at(sorted[at]) <= atNs) - 1];
  return last === undefined || spans.endNs.at(last) < atNs ? -1 : last;
}

/** In the order of their creation. */
export function linksFromStart(trace: Trace, span: SpanIndex): readonly ActivityLink[] {
  return linksOf(trace).bySpan.get(span) ?? [];
}
