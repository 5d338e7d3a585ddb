// Connects a debugger with the trace: finds the task at a stop, and continues its call stack beyond `await`.

import { pointOfThread } from '../analysis/blocks/blocks.ts';
import type { DebugPosition, TaskAddress } from '../model/contract/debugging.ts';
import type { Column, LaneIndex, SourceIndex, SpanIndex, TaskIndex, WaitIndex } from '../model/trace/indexes.ts';
import { sourceLocation } from '../model/trace/sourceLocation.ts';
import { traceTime } from '../model/trace/standstills.ts';
import { aggregateOfWait, historyOf, waitsOf } from '../model/trace/taskHistory.ts';
import type { Trace } from '../model/trace/trace.ts';
import { codeOf, spanKinds, waitReasons } from '../model/vocabulary.ts';
import type { AsyncFrame, Selection } from '../protocol/timelineSource.ts';
import { displayName } from '../text/displayName.ts';

const pausedKind = codeOf(spanKinds, 'paused');
const maxFrames = 100;

export function findThread({ threads }: Trace, { pid, threadId }: Omit<TaskAddress, 'taskId'>): LaneIndex | null {
  return threads.findLast((each) => each.pid === pid && each.threadId === threadId)?.lane ?? null;
}

/** At a stop outside of any task, such as the end of an async function, the slice that ended last. O(tasks + slices + spans). */
export function findTask(trace: Trace, { taskId, timeNs, ...address }: Omit<DebugPosition, 'runId'>): Selection | null {
  const thread = trace.lanes[findThread(trace, address) ?? -1]?.thread ?? -1;
  const pause = taskId === 0 ? pauseAt(trace, thread, timeNs) : -1;
  const index = taskId === 0 ? (trace.spans.task[pause] ?? -1) : taskWithId(trace, thread, taskId);
  if (index >= 0) return { kind: 'task', index };
  const last = pause < 0 ? null : pointOfThread(trace, thread, trace.spans.startNs.at(pause));
  return last && { kind: 'slice', index: last.block };
}

function taskWithId({ tasks }: Trace, thread: number, id: number): TaskIndex {
  let task = tasks.count - 1;
  while (task >= 0 && (tasks.id[task] !== id || tasks.thread[task] !== thread)) task--;
  return task;
}

function pauseAt({ spans, header }: Trace, thread: number, clockNs: number): SpanIndex {
  const timeNs = traceTime(header.standstills ?? [], clockNs);
  for (let span = spans.count - 1; span >= 0; span--) {
    // Records contain rounded times.
    const startsThen = Math.abs(spans.startNs.at(span) - timeNs) <= 1000;
    if (startsThen && spans.kind[span] === pausedKind && spans.thread[span] === thread) return span;
  }
  return -1;
}

export function latestStepOf(trace: Trace, selection: Selection): Selection {
  if (selection.kind !== 'task') return selection;
  const steps = historyOf(trace, selection.index);
  const index = waitsOf(trace, selection.index).findLast((wait) => waitReasons[trace.waits.reason[wait]] !== 'debugger');
  const lastWait = index === undefined ? -1 : steps.positionOf({ kind: 'wait', index });
  return steps.at(lastWait + 1) ?? steps.at(lastWait) ?? selection;
}

function taskOf(trace: Trace, { kind, index }: Selection): TaskIndex {
  if (kind === 'task') return index;
  if (kind === 'lane' || kind === 'counter') return -1;
  if (kind === 'message') return trace.events.task[trace.messages.receive[index]] ?? -1;
  const ofRow: Column<number, TaskIndex> = trace[`${kind}s`].task;
  return ofRow[index];
}

/** O(waits) per frame. */
export function asyncStackOf(trace: Trace, selection: Selection): readonly AsyncFrame[] {
  const { tasks, waits, strings } = trace;
  const frames = new Map<TaskIndex, AsyncFrame>();
  for (let task = taskOf(trace, selection); task >= 0 && frames.size < maxFrames;) {
    const wait = lastWaitFor(trace, task);
    task = wait < 0 ? tasks.parent[task] : waits.task[wait];
    // Tasks in a deadlock await each other.
    if (task < 0 || frames.has(task)) break;
    const source: SourceIndex = (wait < 0 ? 0 : waits.source[wait]) || tasks.source[task];
    frames.set(task, {
      relation: wait < 0 ? 'creator' : 'awaiter',
      name: displayName(strings[tasks.name[task]]),
      source: sourceLocation(trace, source),
      select: { kind: 'task', index: task },
    });
  }
  return [...frames.values()];
}

/** The last wait for the task, alone or as a member of `Promise.all` or a similar call; −1 if there is none. */
function lastWaitFor(trace: Trace, task: TaskIndex): WaitIndex {
  const { waits, aggregates } = trace;
  for (let wait = waits.count - 1; wait >= 0; wait--) {
    if (waits.awaited[wait] === task) return wait;
    const row = aggregateOfWait(trace, wait);
    if (row < 0) continue;
    for (let member = aggregates.firstMember[row]; member < aggregates.firstMember[row + 1]; member++)
      if (aggregates.memberTask[member] === task) return wait;
  }
  return -1;
}
