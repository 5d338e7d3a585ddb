// Exports the space-time diagram of a time range, folded as the Messages view shows it at first.

import { graphOf, graphWithOutputOf } from '../analysis/nodes/graphOf.ts';
import { type Arrangement, arrangeTrace } from '../layout/diagram/arrange.ts';
import { type DiagramOptions, defaultDiagramOptions, type Extent, maxClockRows } from '../layout/diagram/diagram.ts';
import { clockSpacing } from '../layout/diagram/drawClocks.ts';
import { clockRowHeight, columnWidth, labelWidth } from '../layout/diagram/shapes.ts';
import { sliceDiagram } from '../layout/diagram/sliceDiagram.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatCount } from '../text/format.ts';
import { titleOfRun } from '../text/runTitle.ts';
import { diagramSvg } from './diagramSvg.ts';
import { mermaidOf } from './mermaid.ts';

/** No time range would help. */
export class TooManyNodes extends Error {}

const maxDots = 10_000;
const rowHeight = 64;
/** Leaves room for the arrows between short clocks. */
const clockColumnWidth = 32;

/** `range`: in the time of the run. A stretch in which it starts or ends is unfolded. @throws RangeError if there is nothing, or too much */
export function exportDiagram(
  trace: Trace,
  format: 'svg' | 'mermaid',
  range: TimeRange,
  shown: Partial<Pick<DiagramOptions, 'showsOutput' | 'showsClocks'>> = {},
): string {
  const graph = (shown.showsOutput ? graphWithOutputOf : graphOf)(trace);
  const { count, event, timeNs } = graph.points;
  const isIn = (point: number): boolean =>
    trace.events.timeNs.at(event[point]) >= range.fromNs && trace.events.timeNs.at(event[point]) <= range.toNs;
  const points = Array.from({ length: count }, (_, point) => point).filter(isIn);
  const edges = [...(range.fromNs > 0 ? points.slice(0, 1) : []), ...(Number.isFinite(range.toNs) ? points.slice(-1) : [])];
  const arrangement = arrangeTrace(trace, { ...defaultDiagramOptions, ...shown, unfolded: edges.map((point) => timeNs[point]) });
  const extent = extentOf(
    arrangement,
    points.filter((point) => arrangement.shown[point] > 0),
  );
  const { diagram } = arrangement;
  const slice = sliceDiagram(arrangement, extent, maxDots);
  if (format === 'mermaid') return mermaidOf(diagram, slice);
  if (slice.density !== null) throw new RangeError(`This part has more than ${formatCount(maxDots)} events. Choose a shorter one.`);
  const [left, rows, hasClocks] = [labelWidth(diagram.nodes, 1200), diagram.nodes.length, shown.showsClocks === true];
  if (hasClocks && rows > maxClockRows)
    throw new TooManyNodes(
      `--with-clocks: expected at most ${maxClockRows} nodes, found ${rows}. The format shiviz has the clocks of any number.`,
    );
  const width =
    left + Math.max(400, (extent.toX - extent.fromX) * Math.max(hasClocks ? clockColumnWidth : columnWidth, clockSpacing(slice.dots)));
  const frame = {
    ...extent,
    left,
    width,
    rowHeight: hasClocks ? Math.max(rowHeight, clockRowHeight(rows)) : rowHeight,
    rows,
    clockLength: hasClocks ? rows : 0,
  };
  return diagramSvg(titleOfRun(trace.header), diagram, slice, frame, null);
}

function extentOf({ x, toX, nodes }: Arrangement, points: readonly number[]): Extent {
  if (points.length === 0 || nodes.length === 0) throw new RangeError('This part has no messages and no states of nodes.');
  const [min, max] = [
    points.reduce((least, point) => Math.min(least, x[point]), toX),
    points.reduce((most, point) => Math.max(most, x[point]), 0),
  ];
  return { fromX: min - 0.9, toX: max + 2 >= toX ? toX + 3 : max + 0.9 };
}
