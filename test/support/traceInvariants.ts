// Invariants of every trace, whatever was recorded.

import { selfTimes } from '../../src/analysis/time/selfTime.ts';
import { indexes } from '../../src/model/columns/orderByTime.ts';
import { slicesOf, waitsOf } from '../../src/model/trace/taskHistory.ts';
import { adjacentEvent, threadOfEvent } from '../../src/model/trace/threadEvents.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { clockProblems } from './clockProblems.ts';

/** Returns a message for each violated invariant. */
export function checkTrace(trace: Trace): readonly string[] {
  return [
    ...orderProblems(trace),
    ...nestingProblems(trace),
    ...overlapProblems(trace),
    ...causeProblems(trace),
    ...sumProblems(trace),
    ...clockProblems(trace),
    ...counterProblems(trace),
  ];
}

function orderProblems(trace: Trace): string[] {
  const { lanes, events } = trace;
  const problems: string[] = [];
  lanes.forEach((lane, index) => {
    if (lane.parent >= index) problems.push(`lane ${index} precedes its parent`);
  });
  for (let event = 0; event < events.count; event++) {
    const before = adjacentEvent(trace, event, -1);
    if (before >= 0 && events.timeNs.at(event) < events.timeNs.at(before))
      problems.push(`event ${event} is earlier than the one before it`);
  }
  return problems;
}

function slicesByThread({ threads, tasks, slices }: Trace): number[][] {
  const byThread = Map.groupBy(indexes(0, slices.count), (slice) => tasks.thread[slices.task[slice]]);
  return threads.map((_, thread) => byThread.get(thread) ?? []);
}

function nestingProblems(trace: Trace): string[] {
  const problems: string[] = [];
  const { startNs, endNs, depth } = trace.slices;
  for (const order of slicesByThread(trace)) {
    const below: number[] = [];
    for (const slice of order) {
      const level = depth[slice];
      if (endNs.at(slice) < startNs.at(slice)) problems.push(`slice ${slice} ends before it starts`);
      if (level > 0 && (below[level - 1] === undefined || endNs.at(slice) > endNs.at(below[level - 1])))
        problems.push(`slice ${slice} does not nest`);
      const beside = below[level];
      if (beside !== undefined && startNs.at(slice) < endNs.at(beside)) problems.push(`slices ${beside} and ${slice} of one depth overlap`);
      below[level] = slice;
    }
  }
  return problems;
}

function overlapProblems(trace: Trace): string[] {
  const { tasks, slices, waits } = trace;
  const problems: string[] = [];
  for (let task = 0; task < tasks.count; task++) {
    const spans: (readonly [number, number])[] = [];
    for (const slice of slicesOf(trace, task)) {
      if (slices.task[slice] !== task) problems.push(`slice ${slice} is not of task ${task}`);
      spans.push([slices.startNs.at(slice), slices.endNs.at(slice)]);
    }
    for (const wait of waitsOf(trace, task)) {
      if (waits.task[wait] !== task) problems.push(`wait ${wait} is not of task ${task}`);
      const [start, ready, end] = [waits.startNs.at(wait), waits.readyNs.at(wait), waits.endNs.at(wait)];
      if (ready < start || ready > end) problems.push(`wait ${wait} becomes ready outside its own interval`);
      spans.push([start, Number.isNaN(end) ? Number.POSITIVE_INFINITY : end]);
    }
    spans.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
    spans.forEach(([start], index) => {
      if (index > 0 && start < spans[index - 1][1]) problems.push(`task ${task} runs or waits twice at ${start}`);
    });
  }
  return problems;
}

function causeProblems(trace: Trace): string[] {
  const problems: string[] = [];
  const { cause, timeNs, count } = trace.events;
  for (let event = 0; event < count; event++) {
    const from = cause[event];
    if (from < 0) continue;
    if (from >= count) problems.push(`event ${event} has a cause that does not exist`);
    else if (threadOfEvent(trace, from) === threadOfEvent(trace, event) && from >= event)
      problems.push(`event ${event} comes before its cause ${from}`);
    else if (timeNs.at(from) > timeNs.at(event) + trace.header.clockErrorNs)
      problems.push(`event ${event} is earlier than its cause ${from}`);
  }
  return problems;
}

function sumProblems(trace: Trace): string[] {
  const own = selfTimes(trace);
  const { startNs, endNs, depth } = trace.slices;
  return slicesByThread(trace).flatMap((order, thread) => {
    const self = own.reduce((sum, ns, task) => sum + (trace.tasks.thread[task] === thread ? ns : 0), 0);
    const bottom = order.reduce((sum, slice) => sum + (depth[slice] === 0 ? endNs.at(slice) - startNs.at(slice) : 0), 0);
    return Math.abs(self - bottom) < 1 ? [] : [`self times of thread ${thread} sum up to ${self}, not ${bottom}`];
  });
}

function counterProblems({ counters, lanes, threads }: Trace): string[] {
  return counters.series.flatMap(({ lane, thread, firstSample, endSample, endNs }, index) => {
    const problems: string[] = [];
    if (lanes[lane]?.kind !== 'system') problems.push(`counter ${index} is on a lane that is not a system lane`);
    if (thread >= threads.length) problems.push(`counter ${index} belongs to a thread that does not exist`);
    let before = -Infinity;
    for (let sample = firstSample; sample < endSample; sample++) {
      const from = counters.fromNs.at(sample);
      if (!(from > before) || !(counters.value[sample] >= 0))
        problems.push(`sample ${sample} of counter ${index} is out of order or not a valid value`);
      before = from;
    }
    if (endSample > firstSample && !(endNs >= before)) problems.push(`counter ${index} ends before its last sample`);
    return problems;
  });
}
