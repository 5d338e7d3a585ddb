// The laws of the account of time, which hold for every trace.

import { heldFrom, readyFrom, readyLength } from '../../src/analysis/account/readiness.ts';
import { cpuTime, threadStates, timeByState, timeBySteps } from '../../src/analysis/account/threadStates.ts';
import { pointOfTask, waitBefore } from '../../src/analysis/blocks/blocks.ts';
import { findCauses } from '../../src/analysis/causes/findCauses.ts';
import { minStepNs } from '../../src/analysis/causes/stepCollector.ts';
import { criticalPath } from '../../src/analysis/path/criticalPath.ts';
import { summarizeTrace } from '../../src/analysis/summary/summary.ts';
import { summaryLines } from '../../src/cli/summary/summaryText.ts';
import { exportNdjson } from '../../src/interchange/ndjson.ts';
import { defaultRowOptions, layoutRows } from '../../src/layout/rows.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import { threadLife } from '../../src/model/trace/threadLife.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { wholeScope } from '../../src/viewmodel/statistics/scope.ts';
import { statisticsOf } from '../../src/viewmodel/statistics/statisticsOf.ts';
import { noColors } from './noColors.ts';

const pieces = 7;
const toleranceNs = 1000;

/** The states of a thread add up to each part of its life. */
export function stateProblems(trace: Trace): readonly string[] {
  return [...trace.threads.keys()].flatMap((thread) => {
    const { fromNs, toNs } = threadLife(trace, thread);
    const ns = (toNs - fromNs) / pieces;
    return Array.from({ length: pieces }, (_, at) => timeByState(trace, thread, fromNs + at * ns, fromNs + (at + 1) * ns)).flatMap(
      (times) => {
        const sumNs = threadStates.reduce((sum, state) => sum + times[state], 0);
        return Math.abs(sumNs - ns) <= toleranceNs ? [] : [`thread ${thread}: ${JSON.stringify(times)} in ${ns} ns`];
      },
    );
  });
}

/** The pixels of a strip have the times that the account gives for each of them, also if the tile starts within the thread's life. */
export function stepProblems(trace: Trace, steps = 40): readonly string[] {
  return [...trace.threads.keys()].flatMap((thread) => {
    const { fromNs, toNs } = threadLife(trace, thread);
    const stepNs = Math.max(1, toNs - fromNs) / steps;
    const range = { fromNs: fromNs + stepNs, toNs: toNs + stepNs, stepNs };
    const { onCpu, blocked, offCpu, cpuWait } = timeBySteps(trace, [thread], range);
    return [...onCpu.keys()].flatMap((at) => {
      const startNs = (Math.floor(range.fromNs / stepNs) + at) * stepNs;
      const times = timeByState(trace, thread, startNs, startNs + stepNs);
      const errors = [onCpu[at] - cpuTime(times), blocked[at] - times.blocked, offCpu[at] - times.offCpu, cpuWait[at] - times.cpuWait];
      return errors.every((ns) => Math.abs(ns) <= toleranceNs) ? [] : [`thread ${thread}: step ${at} is off by ${errors} ns`];
    });
  });
}

/** For the longest waits: the chain of causes, the critical path and the lane agree on the time in which the thread was the cause. */
export function causeProblems(trace: Trace, maxWaits = 12): readonly string[] {
  const { waits, tasks } = trace;
  const lengthOf = (wait: number): number => waits.endNs.at(wait) - waits.startNs.at(wait);
  const longest = Array.from({ length: waits.count }, (_, wait) => wait)
    .filter((wait) => lengthOf(wait) > 2 * minStepNs)
    .sort((a, b) => lengthOf(b) - lengthOf(a));
  return longest.slice(0, maxWaits).flatMap((wait) => {
    const [thread, endNs] = [tasks.thread[waits.task[wait]], waits.endNs.at(wait)];
    const point = pointOfTask(trace, waits.task[wait], endNs);
    if (point === null || waitBefore(trace, point.block) !== wait) return [];
    const step = findCauses(trace, point).steps[0];
    if (step?.kind !== 'waited' && step?.kind !== 'ready') return [];
    if (step.to.atNs !== endNs || step.wait !== wait) return [];
    const waitedNs = [...criticalPath(trace, { kind: 'time', thread, atNs: endNs + 1 }, 200)]
      .filter(({ what, endNs: toNs }) => what === 'waited' && toNs > step.from.atNs && toNs <= endNs)
      .reduce((sum, { startNs, endNs: toNs }) => sum + toNs - Math.max(startNs, step.from.atNs), 0);
    const isPathReady = waitedNs < minStepNs;
    const isLaneReady = endNs - readyFrom(trace, wait) >= minStepNs;
    const isHeld = heldFrom(trace, point.block, step.from.atNs) < endNs;
    return [
      ...(step.kind === 'ready' && !isPathReady ? [`wait ${wait} is ready in its causes, and waits on the path`] : []),
      ...(step.kind === 'waited' && isHeld && isPathReady && endNs - step.from.atNs > 2 * minStepNs
        ? [`wait ${wait} is ready only on the path`]
        : []),
      ...(step.kind === 'waited' && isLaneReady && step.from.thread === thread ? [`wait ${wait} is ready only in its lane`] : []),
    ];
  });
}

/** The histogram, `info` and NDJSON have the ready times of the details, and `info` has the picture's share of running. */
export function readerProblems(trace: Trace): readonly string[] {
  const [index, summary] = [new TraceIndex(trace), summarizeTrace(trace)];
  const lengths = Array.from({ length: trace.waits.count }, (_, wait) => readyLength(trace, wait));
  const longestNs = lengths.reduce((most, ns, wait) => (trace.waits.endNs.at(wait) > 0 ? Math.max(most, ns) : most), 0);
  const wait = lengths.indexOf(longestNs);
  const pairs = {
    histogram: [statisticsOf(index, wholeScope(trace)).eventLoopDelay.maxNs || 0, longestNs],
    info: [summary.functions.reduce((sum, { readyNs }) => sum + readyNs, 0), lengths.reduce((sum, ns) => sum + ns, 0)],
    NDJSON: longestNs < minStepNs ? [0, 0] : [exportedWait(trace, wait).readyNs, readyFrom(trace, wait)],
  };
  const problems = Object.entries(pairs).filter(([, [ns, expectedNs]]) => !(Math.abs(ns - expectedNs) <= toleranceNs));
  const drawn = /"([\d.]+%)/.exec(JSON.stringify(layoutRows(index, defaultRowOptions).rows.find(({ kind }) => kind === 'thread')))?.[1];
  const lines = summaryLines(summary, { colors: noColors, width: 200, showPath: String });
  const isPrinted = drawn === undefined || trace.threads.length > 1 || lines.some((line) => line.endsWith(` ${drawn}`));
  return [...problems.map(([reader, times]) => `${reader}: ${times.join(' instead of ')}`), ...(isPrinted ? [] : [`info lacks ${drawn}`])];
}

function exportedWait(trace: Trace, wait: number) {
  return JSON.parse(exportNdjson(trace).find((line) => line.startsWith(`{"type":"wait","id":"w${wait}"`)));
}
