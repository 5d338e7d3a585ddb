// Checks stalls against the CPU time that the launcher sampled for their thread.

import { spanCode } from '../../model/codes.ts';
import { lastAtOrBefore } from '../../model/columns/binarySearch.ts';
import type { EndlessStall } from '../../model/contract/stackSamples.ts';
import { sumOf } from '../../model/sumOf.ts';
import { counterScale, samplingIntervalNs } from '../../model/trace/counters.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { unionWithin } from '../../model/trace/unionWithin.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import type { SampledSeries } from '../counters/sampledSeries.ts';
import type { SampledThread } from '../counters/sampledThreads.ts';
import type { KnownThread } from '../processes/processes.ts';
import type { ReplayedSpan } from '../thread/replayedSpan.ts';
import { createSpan } from '../thread/replayedSpan.ts';

/** Minimum time that the thread must have been busy if something else had to wait. */
const minBusyNs = 50e6;
/** The same if nothing is known to have waited: such a short stall has no effect. */
const minAloneNs = 100e6;
/** Minimum share of a stall, unless the thread was busy for {@link longNs}. Below it, the machine caused most of the stall. */
const minShare = 1 / 4;
const longNs = 150e6;
/** Minimum length of a synchronous sleep, for example in `execSync`. Starting a process can take a shorter one. */
const minSleepNs = 200e6;

/** While a trace grows: returns the spans without the stalls that the samples do not cover yet, because these may still rule them out. */
export function withoutUnsampledStalls(spans: readonly ReplayedSpan[], sampled: SampledThread | undefined): readonly ReplayedSpan[] {
  const sampledNs = sampled?.endNs ?? 0;
  return spans.filter(({ kind, endNs }) => kind !== spanCode.stall || endNs + samplingIntervalNs <= sampledNs);
}

/**
 * Returns the spans without the stalls in which the thread was hardly busy, but was stopped, loaded a part of Node.js or waited for a CPU.
 * Adds the wait to the others, and shortens them by the time that is neither. O(spans + stalls × (stops + log samples)).
 */
export function withoutIdleStalls(
  spans: readonly ReplayedSpan[],
  sampled: SampledThread | undefined,
  nodeLoads: readonly TimeRange[] = [],
  syncChildren: readonly TimeRange[] = [],
): readonly ReplayedSpan[] {
  const stops = spans.filter(({ kind }) => kind === spanCode.stopped).map(({ startNs, endNs }) => ({ fromNs: startNs, toNs: endNs }));
  const lost = unionWithin(stops, { fromNs: 0, toNs: Infinity });
  const own = nodeLoads.length === 0 ? spans : spans.flatMap((span) => partsBetween(nodeLoads, span));
  if (sampled === undefined && lost.length === 0) return own;
  const waitedIn = ({ fromNs, toNs }: TimeRange): number =>
    sampled === undefined ? 0 : timeWithin(sampled.runnable, fromNs, toNs, presumed);
  return own.flatMap((span) => {
    if (span.kind !== spanCode.stall) return [span];
    const { startNs, endNs, delayed } = span;
    const whole = { fromNs: startNs, toNs: endNs };
    const lostParts = unionWithin(lost, whole);
    if (sampled === undefined && lostParts.length === 0) return [span];
    const ns = lostParts.reduce((rest, { fromNs, toNs }) => rest - (toNs - fromNs), endNs - startNs);
    const waitedNs = lostParts.reduce((rest, part) => rest - waitedIn(part), waitedIn(whole));
    const childNs = sumOf(unionWithin(syncChildren, whole), ({ fromNs, toNs }) => toNs - fromNs);
    const busyNs = sampled === undefined ? ns : busyTime(span, ns - waitedNs, childNs, sampled.running);
    const minimumNs = Math.max(delayed >= 0 ? minBusyNs : minAloneNs, Math.min(longNs, ns * minShare));
    return busyNs < minimumNs ? [] : [{ ...span, endNs: startNs + busyNs + waitedNs, waitedNs }];
  });
}

/** The parts of a stall before and after Node.js has loaded a part of itself, if they are long enough on their own. */
function partsBetween(nodeLoads: readonly TimeRange[], span: ReplayedSpan): readonly ReplayedSpan[] {
  const loads = span.kind === spanCode.stall ? unionWithin(nodeLoads, { fromNs: span.startNs, toNs: span.endNs }) : [];
  if (loads.length === 0) return [span];
  return [span.startNs, ...loads.map(({ toNs }) => toNs)]
    .map((startNs, at) => ({ ...span, startNs, endNs: loads[at]?.fromNs ?? span.endNs }))
    .filter(({ startNs, endNs }) => endNs - startNs >= (span.delayed >= 0 ? minBusyNs : minAloneNs));
}

/**
 * A long sleep counts if something else had to wait, or if it was a call that waited for a child process. Any other may be a pause of the machine.
 * @param ownNs - the time in which the thread ran or slept
 * @param childNs - the time of such calls
 */
function busyTime({ startNs, endNs, delayed }: ReplayedSpan, ownNs: number, childNs: number, running: SampledSeries): number {
  if (delayed >= 0 && ownNs >= minSleepNs) return ownNs;
  const runningNs = timeWithin(running, startNs - samplingIntervalNs, endNs + samplingIntervalNs, atMost);
  return Math.min(ownNs, childNs >= minSleepNs ? runningNs + childNs : runningNs);
}

/** The time that a thread was in a state within a part of an interval between two samples. `share` is undefined without samples. */
type Estimate = (partNs: number, intervalNs: number, share: number | undefined) => number;

const presumed: Estimate = (partNs, _intervalNs, share = 0) => partNs * share;
/** A sample can be seconds late. All that the thread has run since the one before can then lie within the stall. */
const atMost: Estimate = (partNs, intervalNs, share = 1) => Math.min(partNs, intervalNs * share);

/** The time in [from, to) in which the thread was in this state. */
function timeWithin({ fromNs, value, endNs, lastNs }: SampledSeries, from: number, to: number, estimate: Estimate): number {
  const untilNs = Number.isNaN(endNs) ? lastNs : endNs;
  const unsampledNs = Math.max(0, (fromNs[0] ?? to) - from) + Math.max(0, to - untilNs);
  let sum = estimate(unsampledNs, unsampledNs, undefined);
  for (let at = Math.max(0, lastAtOrBefore(fromNs, from)); at < fromNs.length && fromNs[at] < to; at++) {
    const nextNs = fromNs[at + 1] ?? untilNs;
    const partNs = Math.min(to, nextNs) - Math.max(from, fromNs[at]);
    if (partNs > 0) sum += estimate(partNs, nextNs - fromNs[at], value[at] * counterScale.part);
  }
  return sum;
}

/** How the stall is shown. */
interface FinalStall {
  /** At level `full`: the slices that are open last until the end. */
  readonly isStillRunning: boolean;
  /** At level `watch`, where these may have no records. */
  readonly spans: readonly ReplayedSpan[];
}

/** The stall in which a thread ended or was saved. It has no records, so the thread would look idle. */
export function finalStall({ header, replay }: KnownThread, stall: EndlessStall | undefined, endNs: number): FinalStall {
  const isOwn =
    stall !== undefined && header.threadId === 0 && replay.ended === null && stall.startNs >= header.startNs && stall.startNs < endNs;
  if (!isOwn || !replay.levels.isWatching) return { isStillRunning: isOwn, spans: [] };
  return { isStillRunning: false, spans: [createSpan(codeOf(spanKinds, 'stall'), stall.startNs, endNs, 0, -1)] };
}
