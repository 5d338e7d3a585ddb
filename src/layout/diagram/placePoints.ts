// Gives each point its position. In logical time, that is the longest path to it, so that every arrow points forward.

import { type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import { type Chosen, shownCode } from './choosePoints.ts';
import type { DiagramSlice, Extent } from './diagram.ts';

export interface Placed extends Extent {
  /** By point. */
  readonly x: Float64Array;
  /** By stretch. */
  readonly folds: readonly Extent[];
  readonly breaks: DiagramSlice['breaks'];
  /** The length of an arrow whose other end has no record. */
  readonly stubX: number;
}

/** In columns. */
const widths = { arrow: 2, fold: 5, silence: 3 };

export function placeInRealTime({ points: { count, timeNs } }: NodeGraph, { shown }: Chosen): Placed {
  let [fromX, toX] = [Number.POSITIVE_INFINITY, 0];
  for (let point = 0; point < count; point++)
    if (shown[point] > 0) [fromX, toX] = [Math.min(fromX, timeNs[point]), Math.max(toX, timeNs[point])];
  fromX = Math.min(fromX, toX);
  return { x: timeNs, folds: [], breaks: [], fromX, toX: Math.max(toX, fromX + 1e6), stubX: 0 };
}

/** Nothing crosses a fold, a silence or a fault: what comes after it is at its right. O(points log points). */
export function placeInLogicalTime(graph: NodeGraph, { shown, stretches }: Chosen): Placed {
  const { count, node, kind, cause, timeNs } = graph.points;
  const x = new Float64Array(count);
  /** By node: the position of its last point. */
  const level = new Float64Array(graph.nodes.length);
  const folds: Extent[] = [];
  const breaks: { x: number; ns: number }[] = [];
  const silenceNs = shortestSilence(graph, shown);
  let [floor, end, lastNs] = [0, 0, Number.NaN];
  for (let point = 0; point < count; point++) {
    const [own, stretch] = [node[point], stretches[folds.length]];
    if (point === stretch?.first) {
      folds.push({ fromX: end + 1.5, toX: end + 1.5 + widths.fold });
      x.fill(end + 1.5 + widths.fold / 2, point, stretch.last + 1);
      floor = end += 1.5 + widths.fold;
      point = stretch.last;
      lastNs = timeNs[point];
      continue;
    }
    const after = cause[point] < 0 ? 0 : x[cause[point]];
    if (shown[point] === shownCode.hidden) {
      x[point] = level[own] = Math.max(level[own], after, floor);
      continue;
    }
    if (timeNs[point] - lastNs >= silenceNs) {
      breaks.push({ x: end + 0.5 + widths.silence / 2, ns: timeNs[point] - lastNs });
      floor = end + widths.silence;
    }
    const isFault = kind[point] === pointCode.down || kind[point] === pointCode.partition;
    if (isFault) floor = Math.max(floor, end);
    x[point] = level[own] = Math.max(level[own] + 1, floor + 1, cause[point] < 0 ? 0 : after + widths.arrow);
    if (kind[point] === pointCode.partition) floor = x[point];
    end = Math.max(end, x[point]);
    lastNs = timeNs[point] < lastNs ? lastNs : timeNs[point];
  }
  return { x, folds, breaks, fromX: 0, toX: end + widths.arrow, stubX: widths.arrow * 0.75 };
}

/** Much longer than almost all other times between two points, and a visible part of the run. */
function shortestSilence({ points: { count, timeNs } }: NodeGraph, shown: Uint8Array): number {
  const gaps: number[] = [];
  let [firstNs, lastNs] = [Number.NaN, Number.NaN];
  for (let point = 0; point < count; point++) {
    if (shown[point] === shownCode.hidden) continue;
    if (timeNs[point] > lastNs) gaps.push(timeNs[point] - lastNs);
    if (!(timeNs[point] <= lastNs)) lastNs = timeNs[point];
    if (Number.isNaN(firstNs)) firstNs = lastNs;
  }
  const usualNs = Float64Array.from(gaps).sort()[Math.floor((gaps.length - 1) * 0.8)] ?? 0;
  return Math.max(5e6, 6 * usualNs, (lastNs - firstNs) / 100);
}
