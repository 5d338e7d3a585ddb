// Finds the CPU samples of the run, of an area or of a selected item. A sample belongs to the task whose slice ran at its time.

import { testAt } from '../../analysis/activities/taskActivities.ts';
import { testOfCode } from '../../analysis/attribution/owners.ts';
import { remoteOwnerAt } from '../../analysis/attribution/remoteOwners.ts';
import { inAllThreads, type Sample, samplesIn } from '../../analysis/time/computedFunctions.ts';
import { hasCpuSamples } from '../../analysis/time/cpuSamples.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { ownerCodes } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { LaneIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import type { Selection } from '../../protocol/selection.ts';
import { type Scope, threadsOf } from './scope.ts';
import { visitOverlapping } from './visitOverlapping.ts';

export interface SubjectSamples {
  readonly samples: readonly Sample[];
  /** Whether they were chosen by their tasks, so that those of calls without records are missing. */
  readonly isByTask: boolean;
}

const none: SubjectSamples = { samples: [], isByTask: false };

/** O(samples and slices in the time of the subject). */
export function samplesOfSubject(index: TraceIndex, subject: Scope | Selection): SubjectSamples {
  const { trace } = index;
  if (!hasCpuSamples(trace)) return none;
  if (!('kind' in subject)) return ofScope(index, subject);
  if (subject.kind === 'lane') return ofLane(index, subject.index);
  if (subject.kind === 'span') return ofSpan(index, subject.index);
  if (subject.kind === 'task') return ofCall(index, subject.index);
  if (subject.kind !== 'slice') return none;
  const { task, startNs, endNs } = trace.slices;
  const range = { thread: trace.tasks.thread[task[subject.index]], fromNs: startNs.at(subject.index), toNs: endNs.at(subject.index) };
  return { samples: samplesIn(trace, [range]), isByTask: false };
}

function ofScope(index: TraceIndex, scope: Scope): SubjectSamples {
  const { trace } = index;
  const ranges = Array.from(threadsOf(trace, scope), (thread) => ({ thread, fromNs: scope.fromNs, toNs: scope.toNs }));
  const isWhole = (thread: number): boolean => scope.lanes.has(trace.threads[thread].lane);
  const samples = samplesIn(trace, ranges);
  if (ranges.every(({ thread }) => isWhole(thread))) return { samples, isByTask: false };
  return filterByTask(index, samples, (task, { thread }) => isWhole(thread) || scope.lanes.has(trace.tasks.lane[task]));
}

function ofLane(index: TraceIndex, lane: LaneIndex): SubjectSamples {
  const { trace } = index;
  const { kind } = trace.lanes[lane];
  if (kind === 'activity')
    return filterByTask(index, samplesIn(trace, inAllThreads(trace)), (task, sample) =>
      ownersOf(trace, task, sample).some((span) => trace.spans.lane[span] === lane),
    );
  const threads = trace.threads.map((thread) => thread.lane).filter((own) => own === lane || trace.lanes[own].parent === lane);
  return ofScope(index, { fromNs: 0, toNs: Infinity, lanes: new Set(kind === 'taskGroup' ? [lane] : threads) });
}

/** A request or a test also has the work that other threads do for it. */
function ofSpan(index: TraceIndex, span: SpanIndex): SubjectSamples {
  const { trace } = index;
  const { spans } = trace;
  const kind = spanKinds[spans.kind[span]];
  const range = { fromNs: spans.startNs.at(span), toNs: spans.endNs.at(span) || Infinity };
  if (ownerCodes.has(spans.kind[span]))
    return filterByTask(index, samplesIn(trace, inAllThreads(trace, range)), (task, sample) =>
      ownersOf(trace, task, sample).includes(span),
    );
  // Another program does the work of these.
  if (kind === 'command' || kind === 'outgoing') return none;
  return { samples: samplesIn(trace, [{ ...range, thread: spans.thread[span] }]), isByTask: false };
}

/** A call includes the tasks that it has started, until it ends. */
function ofCall(index: TraceIndex, call: TaskIndex): SubjectSamples {
  const { trace } = index;
  const { parent, thread, createdNs } = trace.tasks;
  const isWithin = new Map<TaskIndex, boolean>([[call, true]]);
  const range = { thread: thread[call], fromNs: createdNs.at(call), toNs: taskEnd(trace, call) };
  return filterByTask(index, samplesIn(trace, [range]), (task) => {
    const passed = new Set<TaskIndex>();
    let at = task;
    for (; at > call && !isWithin.has(at) && !passed.has(at); at = parent[at]) passed.add(at);
    const answer = isWithin.get(at) ?? false;
    for (const each of passed) isWithin.set(each, answer);
    return answer;
  });
}

/** A server within a test works for both a request and that test. */
function ownersOf(trace: Trace, task: TaskIndex, { thread, timeNs }: Sample): readonly SpanIndex[] {
  if (task < 0) return [testAt(trace, thread, timeNs)];
  return [remoteOwnerAt(trace, task, timeNs)?.span ?? -1, testOfCode(trace, task, timeNs)];
}

/** `isWanted` gets the innermost task that ran at the time of each sample, or −1. */
function filterByTask(index: TraceIndex, all: readonly Sample[], isWanted: (task: TaskIndex, sample: Sample) => boolean): SubjectSamples {
  const { slices, tasks } = index.trace;
  const byThread = Map.groupBy(all, ({ thread }) => thread);
  const innermost = new Map<Sample, number>();
  const fromNs = all.reduce((first, { timeNs }) => Math.min(first, timeNs), Infinity);
  const toNs = all.reduce((last, { timeNs }) => Math.max(last, timeNs), -Infinity);
  // A nested slice follows the one that contains it.
  visitOverlapping(index.slices, slices.count, { fromNs, toNs }, (slice) => {
    const own = byThread.get(tasks.thread[slices.task[slice]]) ?? [];
    const [startNs, endNs] = [slices.startNs.at(slice), slices.endNs.at(slice)];
    for (let at = countBefore(own.length, (each) => own[each].timeNs < startNs); own[at]?.timeNs <= endNs; at++)
      innermost.set(own[at], slices.task[slice]);
  });
  return { samples: all.filter((sample) => isWanted(innermost.get(sample) ?? -1, sample)), isByTask: true };
}
