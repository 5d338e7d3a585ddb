// The durations of a lane's items: their distribution, the slowest ones, and how many overlap.

import { maxOverlap } from '../../layout/threads/threadLives.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import type { Figure, LaneSummary, Ranking } from '../../protocol/statistics.ts';
import { formatCount, formatInstant } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { timeOf } from '../locate.ts';
import { BoundedHeap } from '../search/boundedHeap.ts';
import { laneTerm } from '../search/matchNames.ts';
import { distributionOf } from './distribution.ts';
import { maxEntries } from './rankings.ts';
import { caveatOf } from './scope.ts';

interface Measured extends Pick<LaneSummary, 'caveat' | 'hue' | 'durations' | 'query'> {
  readonly slowest: Ranking;
  peak(): Figure;
}

/** An item that has not ended lasts until the end of the trace. */
export function measureItems(
  index: TraceIndex,
  lane: LaneIndex,
  kind: 'task' | 'span' | 'slice',
  items: ArrayLike<number>,
  nameOf: (item: number) => string,
): Measured {
  const [starts, ends, durations] = [0, 1, 2].map(() => new Float64Array(items.length));
  const select = (at: number) => ({ kind, index: items[at] });
  const longest = new BoundedHeap<number>(maxEntries);
  for (let at = 0; at < items.length; at++) {
    [starts[at], ends[at]] = timeOf(index, select(at));
    durations[at] = Math.max(0, ends[at] - starts[at]) || 0;
    longest.offer(-durations[at], () => at);
  }
  const hue = index.hueOfLane[lane];
  const entries = longest.take().map((at) => {
    const label = [{ text: nameOf(items[at]), select: select(at) }, { text: ` ${t('at {0}', formatInstant(starts[at]))}` }];
    return { label, note: [], ns: durations[at], hue };
  });
  const slowest: Ranking = { title: items.length > 1 ? t('Slowest') : t('Duration'), aside: '', state: 'waiting', entries, restNs: 0 };
  const peak = (): Figure => ({ name: t('peak concurrency'), value: formatCount(maxOverlap(starts, ends)) });
  return {
    caveat: caveatOf(index.trace),
    hue,
    slowest,
    peak,
    durations: distributionOf(durations, select),
    query: laneTerm(index.trace.lanes, lane),
  };
}
