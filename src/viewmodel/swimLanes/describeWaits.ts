// The waits between steps: for what each call waits, and from when it is ready in which queue.

import { awaitedText } from '../../analysis/blocks/awaitedCalls.ts';
import { sourceOfCall, timeOfCall } from '../../analysis/blocks/writtenCalls.ts';
import type { Step } from '../../analysis/steps/findSteps.ts';
import { isJobQueue, queueAfter } from '../../analysis/steps/queues.ts';
import type { RowLayout } from '../../layout/rows.ts';
import type { ShownWait } from '../../layout/steps/stepPicture.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { reasonCode, taskCode } from '../../model/codes.ts';
import { taskTraits } from '../../model/kinds/taskKinds.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { stoodStillNs } from '../../model/trace/standstills.ts';
import { keywordOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { taskName } from '../labels.ts';

/** Those that overlap the time from the first step to the last one. */
export function describeWaits(index: TraceIndex, { own }: RowLayout, steps: readonly Step[]): readonly ShownWait[] {
  const { trace } = index;
  const { waits, events } = trace;
  const { rowOfTask } = own!;
  const firstNs = steps[0].fromNs;
  const lastNs = steps.reduce((ns, { toNs }) => Math.max(ns, toNs), 0);
  const nextStartNs = (wait: WaitIndex): Nanoseconds => (Number.isNaN(waits.endNs.at(wait)) ? Infinity : waits.endNs.at(wait));
  const isShown = (wait: WaitIndex): boolean => {
    const isBetweenSteps = waits.startNs.at(wait) <= lastNs || nextStartNs(wait) === Infinity;
    return isBetweenSteps && nextStartNs(wait) > firstNs && waits.reason[wait] !== reasonCode.debugger;
  };
  const describe = (wait: WaitIndex): ShownWait => {
    const task = waits.task[wait];
    const isOfOperation = trace.tasks.kind[task] === taskCode.io && waits.reason[wait] === reasonCode.start;
    const startNs = isOfOperation ? timeOfCall(trace, task) : waits.startNs.at(wait);
    const fromNs = Math.max(firstNs, startNs);
    const toNs = Math.min(nextStartNs(wait), Math.max(fromNs, trace.header.durationNs) + 1);
    const readyNs = Math.min(toNs, Math.max(fromNs, queuedFrom(trace, wait)));
    const isEndedByLane = rowOfTask.has(events.task[waits.wokenBy[wait]]);
    const isOpen = nextStartNs(wait) === Infinity && readyNs === toNs;
    return {
      wait,
      fromNs,
      toNs,
      readyNs,
      isOpen,
      isStuck: isOpen && trace.header.ended !== null,
      row: rowOfTask.get(task)!,
      name: taskName(index, task),
      location: sourceLocation(trace, waits.source[wait] || (isOfOperation ? sourceOfCall(trace, task) : 0)),
      queue: queueAfter(trace, wait),
      target: targetOf(trace, wait),
      duration: isOpen || readyNs === fromNs ? '' : durationOf(trace, startNs, readyNs),
      isEndedByLane,
    };
  };
  return [...rowOfTask.keys()].flatMap((task) => Array.from(waitsOf(trace, task)).filter(isShown).map(describe));
}

/** Timers and I/O go on while a debugger holds the program, but the time of the trace does not. */
function durationOf({ header }: Trace, fromNs: Nanoseconds, toNs: Nanoseconds): string {
  const duration = formatDuration(toNs - fromNs);
  return stoodStillNs(header.standstills ?? [], fromNs, toNs) > 0 ? t('{0} + pause', duration) : duration;
}

/** Infinite if unknown. A sleeping call counts as ready once its timer is due, but it is a microtask only once that timer has run. */
function queuedFrom(trace: Trace, wait: WaitIndex): Nanoseconds {
  const { waits, events } = trace;
  const queue = queueAfter(trace, wait);
  const readyNs = waits.readyNs.at(wait);
  if (queue === null || Number.isNaN(readyNs)) return Infinity;
  const waker = waits.wokenBy[wait];
  return isJobQueue(queue) && waker >= 0 ? Math.max(readyNs, events.timeNs.at(waker)) : readyNs;
}

export function targetOf(trace: Trace, wait: WaitIndex): string {
  const keyword = keywordOfWait(trace, wait);
  const isOfCallback = keyword === 'start' || keyword === 'next';
  if (isOfCallback) return t('waits {0}', t(taskTraits[taskKinds[trace.tasks.kind[trace.waits.task[wait]]]].waits));
  return `${keyword} ${awaitedText(trace, wait) ?? ''}`.trim();
}
