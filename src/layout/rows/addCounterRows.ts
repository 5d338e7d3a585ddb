// The rows of counters.

import { formatCounter } from '../counterTracks.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { RowBuilder } from './rowBuilder.ts';

export function addCounterRows(builder: RowBuilder, { trace, counters, children }: TraceIndex): void {
  const levels = new Map<number, number>();
  for (const lane of trace.laneOrder) {
    if (trace.lanes[lane].kind !== 'system') continue;
    const level = (levels.get(trace.lanes[lane].parent) ?? -1) + 1;
    levels.set(lane, level);
    const track = builder.isHidden(level) ? undefined : counters.of(lane);
    const texts = track && { facts: track.facts, top: formatCounter(track.unit, track.top) };
    builder.add({ kind: 'system', lane, level, collapsible: children[lane].length > 0, collapsed: true, ...texts }, 'counter');
  }
}
