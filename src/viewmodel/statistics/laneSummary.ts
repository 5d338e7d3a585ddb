// Summarizes the calls of a function, the activities with one name, or the work of a thread.

import { isFailedActivity } from '../../layout/activityRows.ts';
import { maxOverlap } from '../../layout/threads/threadLives.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { LaneIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { activityOutcomes, outcomes } from '../../model/vocabulary.ts';
import type { Selection } from '../../protocol/selection.ts';
import type { Figure, LaneSummary, Ranking } from '../../protocol/statistics.ts';
import { formatCount, formatDuration, formatInstant } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { taskTitle } from '../labels.ts';
import { timeOf } from '../locate.ts';
import { BoundedHeap } from '../search/boundedHeap.ts';
import { laneTerm } from '../search/matchNames.ts';
import { distributionOf } from './distribution.ts';
import type { LaneTimes } from './laneTimes.ts';
import { maxEntries, rankRunning, rankWaiting } from './rankings.ts';
import { caveatOf } from './scope.ts';

/** Null for other lanes. O(n log n) for the n items of the lane. @param spent - of the whole trace */
export function summarizeLane(index: TraceIndex, spent: LaneTimes, lane: LaneIndex): LaneSummary | null {
  const group = index.groups.get(lane);
  if (group !== undefined) return summarizeFunction(index, spent, lane, group.tasks);
  const spans = index.activities.lanes.get(lane)?.spans ?? [];
  if (spans.length > 1) return summarizeActivities(index, lane, spans);
  return index.trace.lanes[lane]?.kind === 'thread' ? summarizeThread(index, spent, lane) : null;
}

function summarizeFunction(index: TraceIndex, spent: LaneTimes, lane: LaneIndex, calls: readonly TaskIndex[]): LaneSummary {
  const { slowest, peak, ...measured } = measureItems(index, lane, 'task', calls, (task) => taskTitle(index, task));
  const outcomeOf = (task: TaskIndex) => outcomes[index.trace.tasks.outcome[task]];
  const figures = [
    { name: calls.length === 1 ? t('call') : t('calls'), value: formatCount(calls.length) },
    ...(calls.length > 1 ? [peak] : []),
    { name: t('self time'), value: formatDuration(spent.runningNs[lane] ?? 0) },
    ...countOutcomes(calls, outcomeOf, ['rejected', 'pending']),
  ];
  const sites = spent.sites.filter((site) => site.lane === lane);
  return { ...measured, figures, title: t('Duration'), rankings: [rankWaiting(index, sites), slowest] };
}

function summarizeActivities(index: TraceIndex, lane: LaneIndex, items: readonly SpanIndex[]): LaneSummary {
  const { spans, strings } = index.trace;
  const nameOf = (span: SpanIndex): string => strings[spans.name[span]];
  const failed = items.filter((span) => isFailedActivity(index.trace, span));
  const failures = measureItems(
    index,
    lane,
    'span',
    failed,
    (span) => `${nameOf(span)} · ${strings[spans.detail[span]] || t('failed')}`,
  ).slowest;
  const { slowest, peak, ...measured } = measureItems(index, lane, 'span', items, nameOf);
  const outcomeOf = (span: SpanIndex) => activityOutcomes[spans.outcome[span]];
  const figures = [
    { name: t('count'), value: formatCount(items.length) },
    peak,
    ...countOutcomes(items, outcomeOf, ['failed', 'unfinished']),
  ];
  return {
    ...measured,
    figures,
    title: t('Duration'),
    rankings: [{ ...failures, title: t('Failed'), aside: formatCount(failed.length) }, slowest],
  };
}

function summarizeThread(index: TraceIndex, spent: LaneTimes, lane: LaneIndex): LaneSummary {
  const { lanes, slices } = index.trace;
  const { items } = index.trackOfThread(lanes[lane].thread);
  const { slowest, caveat, durations, hue, query } = measureItems(index, lane, 'slice', items, (slice) =>
    taskTitle(index, slices.task[slice], slice),
  );
  const sites = spent.sites.filter((site) => site.source !== 0 && lanes[site.lane].parent === lane);
  const rankings = [
    { ...slowest, state: 'running' } as const,
    rankRunning(index, spent.runningNs, index.children[lane]),
    rankWaiting(index, sites),
  ];
  return { figures: [], title: t('Running without a break'), caveat, durations, hue, query: `kind:block ${query}`, rankings };
}

function countOutcomes<Outcome extends string>(
  items: readonly number[],
  outcomeOf: (item: number) => Outcome,
  listed: readonly Outcome[],
): Figure[] {
  return listed.flatMap((outcome) => {
    const count = sumOf(items, (item) => Number(outcomeOf(item) === outcome));
    return count === 0 ? [] : [{ name: t(outcome), value: formatCount(count) }];
  });
}

interface Measured extends Pick<LaneSummary, 'caveat' | 'hue' | 'durations' | 'query'> {
  readonly slowest: Ranking;
  readonly peak: Figure;
}

/**
 * The durations of a lane's items: their distribution, the slowest ones, and how many overlap.
 * An item that has not ended lasts until the end of the trace.
 */
function measureItems(
  index: TraceIndex,
  lane: LaneIndex,
  kind: 'task' | 'span' | 'slice',
  items: ArrayLike<number>,
  nameOf: (item: number) => string,
): Measured {
  const select = (at: number) => ({ kind, index: items[at] });
  // The slices of a thread don't overlap.
  const peak = { name: t('peak concurrency'), value: formatCount(kind === 'slice' ? 1 : peakOf(index, items.length, select)) };
  const durations = new Float64Array(items.length);
  const longest = new BoundedHeap<number>(maxEntries);
  for (let at = 0; at < items.length; at++) {
    const [startNs, endNs] = timeOf(index, select(at));
    durations[at] = Math.max(0, endNs - startNs) || 0;
    longest.offer(-durations[at], () => at);
  }
  const hue = index.hueOfLane[lane];
  const entries = longest.take().map((at) => {
    const [startNs] = timeOf(index, select(at));
    const label = [{ text: nameOf(items[at]), select: select(at) }, { text: ` ${t('at {0}', formatInstant(startNs))}` }];
    return { label, note: [], ns: durations[at], hue };
  });
  const slowest: Ranking = { title: items.length > 1 ? t('Slowest') : t('Duration'), aside: '', state: 'waiting', entries, restNs: 0 };
  const distribution = distributionOf(durations, select);
  freeColumn(durations);
  return { caveat: caveatOf(index.trace), hue, slowest, peak, durations: distribution, query: laneTerm(index.trace.lanes, lane) };
}

function peakOf(index: TraceIndex, count: number, select: (position: number) => Selection): number {
  const [starts, ends] = [new Float64Array(count), new Float64Array(count)];
  for (let at = 0; at < count; at++) [starts[at], ends[at]] = timeOf(index, select(at));
  const peak = maxOverlap(starts, ends);
  for (const column of [starts, ends]) freeColumn(column);
  return peak;
}
