// Where the user's code has started a task, and with which words: `withdraw('ana', 70)`, `mutex.wait`, `fs.readFile`.

import { eventCode, taskCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { SliceIndex, SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { baseName, factsAt } from '../../model/trace/sourceLocation.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { pointOfTask } from './blocks.ts';

interface WrittenCall {
  readonly source: SourceIndex;
  readonly words: string;
  readonly timeNs?: Nanoseconds;
}

/** Empty if they are unknown, or say no more than the name of the task. */
export function wordsOfCall(trace: Trace, task: TaskIndex): string {
  const { builtin, calledMethod } = factsAt(trace, trace.tasks.source[task]);
  return calledMethod === undefined ? (writtenCallsOf(trace).get(task)?.words ?? '') : `${builtin}(${calledMethod})`;
}

/** 0 if unknown. */
export function sourceOfCall(trace: Trace, task: TaskIndex): SourceIndex {
  return writtenCallsOf(trace).get(task)?.source ?? 0;
}

/** When the user's code has asked for it. For the last operation of `readFile`, that is long before its creation. */
export function timeOfCall(trace: Trace, task: TaskIndex): Nanoseconds {
  return writtenCallsOf(trace).get(task)?.timeNs ?? trace.tasks.createdNs.at(task);
}

/** The blocks in which Node's loader has started a module, each with the first known line of that module. */
export const moduleBlocksOf: (trace: Trace) => ReadonlyMap<SliceIndex, SourceIndex> = oncePerTrace((trace) => {
  const blocks = new Map<SliceIndex, SourceIndex>();
  for (const { task, timeNs, source } of observationsOf(trace, 'userCodeInReaction')) {
    const block = pointOfTask(trace, task, timeNs)?.block ?? -1;
    if (block >= 0 && !blocks.has(block)) blocks.set(block, source);
  }
  return blocks;
});

/** O(observations). */
const writtenCallsOf = oncePerTrace((trace) => {
  const calls = new Map<TaskIndex, WrittenCall | undefined>();
  for (const fact of observationsOf(trace, 'called', 'operationStarted')) {
    // `readFile` is four operations, of which only the last one calls back.
    const continuesOperation = fact.source === 0 && trace.tasks.kind[fact.task] === taskCode.io;
    const task = fact.kind === 'called' ? fact.task : operationOf(trace, fact);
    if (task >= 0) calls.set(task, continuesOperation ? calls.get(fact.task) : fact);
  }
  for (const [block, source] of moduleBlocksOf(trace)) {
    const task = trace.slices.task[block];
    if (!isUserTask(trace, task)) calls.set(task, { source, words: baseName(trace.strings[trace.sources.file[source]]) });
  }
  return calls;
});

/** Its creation is the first event with the time of the observation. −1 if it has none. */
function operationOf(trace: Trace, { task, timeNs }: Observation): TaskIndex {
  const { events, tasks, threads } = trace;
  const thread = threads[tasks.thread[task]];
  const sequence = countEventsBefore(trace, thread, timeNs) + 1;
  if (sequence > thread.eventCount) return -1;
  const event = eventAt(thread, sequence);
  const isCreation = events.kind[event] === eventCode.create && events.timeNs.at(event) === timeNs;
  return isCreation && tasks.kind[events.task[event]] === taskCode.io ? events.task[event] : -1;
}
