// Collects the concurrency charts of a tile, for the rows that have too many calls or activities for tracks.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { FloatColumn } from '../columns.ts';
import type { ConcurrencyChart } from '../geometry.ts';
import type { RowLayout } from '../rows.ts';
import { lifeOf } from '../threads/threadLives.ts';
import { offsetIn, type TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { Concurrency } from './concurrency.ts';

const ofActivities = new WeakMap<readonly SpanIndex[], Concurrency>();

/** O(charts × pixels × log calls). */
export function gatherCharts(index: TraceIndex, layout: RowLayout, window: TileWindow): readonly ConcurrencyChart[] {
  const charts: ConcurrencyChart[] = [];
  for (let row = window.firstRow; row < window.endRow; row++) {
    const { crowded, kind, lane, hue } = layout.rows[row];
    if (crowded !== 'chart') continue;
    const concurrency = index.groups.get(lane)?.waiting ?? countActivities(index, index.activities.lanes.get(lane)?.spans ?? []);
    const peak = concurrency.peakIn(-Infinity, Infinity);
    const label = kind === 'tasks' ? t('up to {0} waiting', formatCount(peak)) : t('up to {0} concurrently', formatCount(peak));
    if (peak > 0)
      charts.push({ row, hue, peak, label, ...stepsOf(concurrency, window, lifeOf(index.trace, index.trace.lanes[lane].thread).to) });
  }
  return charts;
}

function countActivities({ trace }: TraceIndex, spans: readonly SpanIndex[]): Concurrency {
  const known = ofActivities.get(spans);
  if (known !== undefined) return known;
  const concurrency = new Concurrency();
  for (const span of spans) concurrency.add(span);
  concurrency.update({ start: trace.spans.startNs, end: trace.spans.endNs });
  ofActivities.set(spans, concurrency);
  return concurrency;
}

/** Pixels are aligned to trace time, so that panning doesn't change them. */
function stepsOf(concurrency: Concurrency, window: TileWindow, threadEndNs: number): Pick<ConcurrencyChart, 'from' | 'count'> {
  const { stepNs } = window;
  const [from, count] = [new FloatColumn(), new IntegerColumn()];
  const endNs = Math.min(window.toNs, threadEndNs);
  const firstCell = Math.floor(Math.max(0, window.fromNs) / stepNs);
  for (let cell = 0, last = 0; cell < endNs / stepNs - firstCell; cell++) {
    const atNs = (firstCell + cell) * stepNs;
    const peak = concurrency.peakIn(atNs, atNs + stepNs);
    if (peak === last) continue;
    from.push(offsetIn(window, atNs));
    count.push(peak);
    last = peak;
  }
  from.push(offsetIn(window, endNs));
  count.push(0);
  return { from: from.take(), count: count.take() };
}
