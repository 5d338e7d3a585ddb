// Assigns each task the test or request that it was started for, once per trace. No record connects the two, so each link has its basis.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { eventKinds, taskKinds } from '../../model/vocabulary.ts';
import { isThrottled, threadHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../time/spansByThread.ts';

/**
 * - `certain`: the task was created right after the start, and the thread records everything that could have come between
 * - `presumed`: the same, but other work may lack records
 * - `possible`: the activity was the last one to start and still open, but other work came between
 */
type Basis = 'certain' | 'presumed' | 'possible';

export interface TaskActivity {
  readonly task: TaskIndex;
  /** −1 if there is none, or if an async function has called the task. */
  readonly span: SpanIndex;
  readonly basis: Basis;
}

/** A throttled thread has no records of most other work in between. */
const maxDelayNs = { throttled: 300_000, other: 1e9 };

/** By thread, in the order of their starts. */
export const activitiesOf: ReturnType<typeof spansByThread> = spansByThread('test', 'request');

/** The links that are better than `possible`. O(events of the threads with activities). */
const linksOf = oncePerTrace((trace) => {
  const links = { byTask: new Map<TaskIndex, TaskActivity>(), bySpan: new Map<SpanIndex, TaskActivity[]>() };
  for (const thread of trace.threads.keys()) {
    for (const link of linksInThread(trace, thread)) {
      links.byTask.set(link.task, link);
      entryOf(links.bySpan, link.span, () => []).push(link);
    }
  }
  return links;
});

/** The tasks that were created after the start of an activity, before anything else arrived or resumed. */
function* linksInThread(trace: Trace, thread: ThreadIndex): Generator<TaskActivity> {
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

export function activityOfTask(trace: Trace, task: TaskIndex): TaskActivity {
  const link = linksOf(trace).byTask.get(task);
  if (link !== undefined) return link;
  const own = activitiesOf(trace)[trace.tasks.thread[task]];
  const last = own[countBefore(own.length, (at) => trace.spans.startNs.at(own[at]) <= trace.tasks.createdNs.at(task)) - 1];
  return { task, span: last !== undefined && canBelongTo(trace, task, last) ? last : -1, basis: 'possible' };
}

/** Those that are certain or presumed, in the order of their creation. */
export function tasksOfActivity(trace: Trace, span: SpanIndex): readonly TaskActivity[] {
  return linksOf(trace).bySpan.get(span) ?? [];
}
