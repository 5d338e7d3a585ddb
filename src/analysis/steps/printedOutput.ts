// Finds what each task has printed itself: whole lines, and the parts of a line that took several writes.
//
// A thread can pass on the output of a child, as Node.js does for a worker, and `pipe` for a process. Both threads then record it. It is
// presumed to be passed on if no code of the user has written it to the stream, and a child has printed the same line before. A pipe cuts
// lines anywhere, so for a part it is enough that a child has printed at all.

import { eventCode, markCode, outputCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { EventIndex, SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { pointOfTask } from '../blocks/blocks.ts';
import type { Evidence } from '../findings/finding.ts';
import { observationsOf } from '../observations.ts';

export interface Output {
  /** `joined` is a line whose parts are listed too. */
  readonly form: 'console' | 'line' | 'joined' | 'part';
  readonly text: string;
  readonly thread: ThreadIndex;
  /** −1 if none was running. */
  readonly task: TaskIndex;
  readonly source: SourceIndex;
  readonly atNs: Nanoseconds;
  /** The mark of a line, or the task of a part. It is a number, because a run can print millions of lines. */
  readonly row: EventIndex | TaskIndex;
}

/** Stands for what a step has added to a line that is already at its limit. */
export const unrecordedOutput = '…';

/** In order of time. O(events + output × log output). */
export function printedOutputOf(trace: Trace): readonly Output[] {
  const all = [...linesOf(trace), ...partsOf(trace)].sort((a, b) => a.atNs - b.atNs);
  const own = trace.threads.length === 1 ? all : withoutForwarded(trace, all);
  return own.filter(({ form }) => form !== 'joined');
}

export function evidenceOf({ form, row }: Output): Evidence {
  return { kind: form === 'part' ? 'task' : 'event', index: row };
}

function* linesOf(trace: Trace): Generator<Output> {
  const { events, strings, tasks } = trace;
  const lastParts = observationsOf(trace, 'linePart').filter(({ isLast }) => isLast);
  const joinedAt = new Set(lastParts.map(({ task, timeNs }) => `${tasks.thread[task]} ${timeNs}`));
  const formInStream = (thread: ThreadIndex, atNs: Nanoseconds): Output['form'] =>
    joinedAt.delete(`${thread} ${atNs}`) ? 'joined' : 'line';
  for (let event = 0; event < events.count; event++) {
    if (events.kind[event] !== eventCode.mark || !outputCodes.has(events.detail[event])) continue;
    const thread = threadOfEvent(trace, event);
    const atNs = events.timeNs.at(event);
    const form = events.detail[event] === markCode.console ? 'console' : formInStream(thread, atNs);
    yield { form, text: strings[events.name[event]], thread, task: events.task[event], source: events.source[event], atNs, row: event };
  }
}

function* partsOf(trace: Trace): Generator<Output> {
  for (const { text, isLast, task, source, timeNs } of observationsOf(trace, 'linePart')) {
    if (text === '' && isLast) continue;
    const isInTask = pointOfTask(trace, task, timeNs)?.atNs === timeNs;
    yield {
      form: 'part',
      text: text || unrecordedOutput,
      thread: trace.tasks.thread[task],
      task: isInTask ? task : -1,
      source,
      atNs: timeNs,
      row: task,
    };
  }
}

function withoutForwarded(trace: Trace, all: readonly Output[]): readonly Output[] {
  const linesOfChildren = new Map<ThreadIndex, Set<string>>();
  return all.filter(({ form, text, thread, task, source }) => {
    const lines = text.split('\n');
    for (const line of lines) entryOf(linesOfChildren, trace.threads[thread].creator, () => new Set()).add(line);
    const ofChildren = linesOfChildren.get(thread);
    if (ofChildren === undefined || form === 'console' || isUserTask(trace, task)) return true;
    return form === 'part' ? source !== 0 : !lines.every((line) => ofChildren.has(line));
  });
}
