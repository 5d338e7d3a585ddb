// Follows the causes of a moment back in time, and reports why the chain ends.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { ResourceKind } from '../../model/kinds/resourceKinds.ts';
import type { SliceIndex, SpanIndex } from '../../model/trace/indexes.ts';
import { programThreadOf } from '../../model/trace/runs.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { eventKinds, spanKinds, taskKinds } from '../../model/vocabulary.ts';
import { arrivalsIn } from '../blocks/arrivals.ts';
import { maxBreakNs, type Point, threadOfSlice } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { decidingHop, type Hop, handoffHop } from './hops.ts';
import { arrivalStep, type ChainStep, momentOfPoint, resumeStep } from './step.ts';
import { StepCollector } from './stepCollector.ts';

/** `sender`: the send of the last step's message is unknown. `limit`: the chain continues before its last step. */
export type ChainEnd = 'programStart' | 'threadStart' | 'interval' | 'io' | 'sender' | 'gap' | 'unknown' | 'limit';

export interface CauseChain {
  /** The latest first. */
  readonly steps: readonly ChainStep[];
  readonly end: ChainEnd;
  /** The earliest block. */
  readonly block: SliceIndex;
}

const maxHops = 1000;
/** Node.js runs these callbacks as a continuation of the code just before them. */
const continuations: readonly ResourceKind[] = ['end of stream', 'http request'];

/** O(slices + events) once per trace, then O({@link maxHops} × log slices). */
export function findCauses(trace: Trace, start: Point): CauseChain {
  const collector = new StepCollector(trace);
  const { steps } = collector;
  let point = start;
  for (let hops = 0; hops < maxHops; hops++) {
    const hop = handoffHop(trace, point) ?? decidingHop(trace, point);
    collector.enter(point, hop?.to.atNs ?? trace.slices.startNs.at(point.block));
    if (hop === undefined) return { steps, end: endWithoutCause(trace, point.block), block: point.block };
    const end = followHop(trace, collector, hop);
    if (end !== null) return { steps, end, block: point.block };
    point = hop;
  }
  // A step from which the search can continue.
  return { steps: steps.length > 1 ? steps : [...steps, resumeStep(trace, point.block)], end: 'limit', block: point.block };
}

/** Null if the chain continues. */
function followHop(trace: Trace, collector: StepCollector, hop: Hop): ChainEnd | null {
  const { tasks, slices, events } = trace;
  const { block } = hop.to;
  const task = slices.task[block];
  const kind = taskKinds[tasks.kind[task]];
  if (hop.event < 0 && crossesGap(trace, hop)) return 'gap';
  if (hop.event < 0 && kind === 'io' && (hop.isPresumed || tasks.createEvent[task] < 0)) {
    // Unless user code waits for it, the callback of a handle is caused from outside.
    const isAnswer = collector.awaitedIn(block) >= 0;
    const receive = arrivalsIn(trace, block).findLast((event) => eventKinds[events.kind[event]] === 'receive' && events.cause[event] < 0);
    if (receive !== undefined) {
      collector.steps.push({ ...arrivalStep(trace, receive), ...(isAnswer ? { from: momentOfPoint(trace, hop) } : {}) });
      return isAnswer ? null : 'sender';
    }
    const isContinuation = continuations.includes(resourceOf(trace, task)) && hop.to.atNs - hop.atNs < maxBreakNs;
    if (!isAnswer && !isContinuation) return 'io';
  }
  collector.follow(hop);
  return hop.event < 0 && kind === 'interval' && slices.previous[block] >= 0 ? 'interval' : null;
}

function endWithoutCause(trace: Trace, block: SliceIndex): ChainEnd {
  const { tasks, slices, threads } = trace;
  const thread = threadOfSlice(trace, block);
  const firstGap = gapsOf(trace)[thread].at(0);
  if (firstGap !== undefined && trace.spans.startNs.at(firstGap) <= slices.startNs.at(block)) return 'gap';
  if (taskKinds[tasks.kind[slices.task[block]]] !== 'root') return 'unknown';
  return thread === programThreadOf(trace, thread) && threads[thread].creator < 0 ? 'programStart' : 'threadStart';
}

function crossesGap(trace: Trace, hop: Hop): boolean {
  const gaps = gapsOf(trace)[threadOfSlice(trace, hop.to.block)];
  const last = gaps[countBefore(gaps.length, (at) => trace.spans.startNs.at(gaps[at]) < hop.to.atNs) - 1];
  return last !== undefined && trace.spans.endNs.at(last) > hop.atNs;
}

/** By thread, in order of time. */
const gapsOf = oncePerTrace(({ threads, spans }) => {
  const gaps = threads.map((): SpanIndex[] => []);
  for (let span = 0; span < spans.count; span++) if (spanKinds[spans.kind[span]] === 'gap') gaps[spans.thread[span]].push(span);
  return gaps.map((own) => own.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b)));
});
