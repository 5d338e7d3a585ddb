// Gives each point its position. In logical time, that is the longest path to it, so that every arrow points forward.

import { type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import { untracedPeerAt } from '../../analysis/nodes/untracedPeers.ts';
import { type Chosen, shownCode } from './choosePoints.ts';
import type { DiagramSlice, Extent } from './diagram.ts';
import { longFlightNs, shortestSilence } from './usualTimes.ts';

export interface Placed extends Extent {
  /** By point. */
  readonly x: Float64Array;
  /** By stretch. */
  readonly folds: readonly Extent[];
  readonly breaks: DiagramSlice['breaks'];
  /** The length of an arrow whose other end has no record. */
  readonly stubX: number;
  /** The room for the silence after the last message. */
  readonly finalSilence?: Extent | undefined;
}

/** In columns. */
const widths = { arrow: 2, stub: 1.5, fold: 5, silence: 3, overlap: 1, finalSilence: 12 };

export function placeInRealTime({ points: { count, timeNs } }: NodeGraph, { shown }: Chosen): Placed {
  let [fromX, toX] = [Number.POSITIVE_INFINITY, 0];
  for (let point = 0; point < count; point++) {
    if (shown[point] === shownCode.hidden) continue;
    fromX = Math.min(fromX, timeNs[point]);
    toX = Math.max(toX, timeNs[point]);
  }
  fromX = Math.min(fromX, toX);
  // The last states need room for their bands.
  return { x: timeNs, folds: [], breaks: [], fromX, toX: Math.max(toX + (toX - fromX) * 0.04, fromX + 1e6), stubX: 0 };
}

/**
 * Nothing crosses a fold, a silence or a fault: what comes after it is at its right. A point is also at the right of those that are
 * much older than a message takes. Otherwise, all that a timer sends would gather at the left. O(points log points).
 * `silentNs`: a time within the silence after the last message, if there is one.
 */
export function placeInLogicalTime(graph: NodeGraph, { shown, stretches }: Chosen, silentNs: number = Number.NaN): Placed {
  const { count, node, kind, cause, event, timeNs } = graph.points;
  const x = new Float64Array(count);
  /** By node: the position of its last point. */
  const level = new Float64Array(graph.nodes.length);
  const folds: Extent[] = [];
  const breaks: { x: number; ns: number }[] = [];
  const silenceNs = shortestSilence(graph, shown);
  const nearNs = longFlightNs(graph, shown);
  const keepOverlaps = overlapKeeper(graph);
  let [floor, end, lastNs, old, lastEnd] = [0, 0, Number.NaN, 0, -1];
  let finalSilence: Extent | undefined;
  const placeFinalSilence = (): void => {
    finalSilence = { fromX: end + widths.arrow, toX: end + widths.arrow + widths.finalSilence };
    floor = end = finalSilence.toX;
    lastNs = Number.NaN;
  };
  for (let point = 0; point < count; point++) {
    const own = node[point];
    if (finalSilence === undefined && timeNs[point] > silentNs) placeFinalSilence();
    const stretch = stretches[folds.length];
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
    if (endsLife(kind[point])) {
      // The nodes of a thread end with it, at one moment.
      if (event[point] === event[lastEnd] && level[own] < x[lastEnd]) {
        x[point] = level[own] = x[lastEnd];
        keepOverlaps(point, x[point]);
        continue;
      }
      lastEnd = point;
    }
    for (; timeNs[old] < timeNs[point] - nearNs; old++) floor = Math.max(floor, x[old] - 1);
    if (timeNs[point] - lastNs >= silenceNs) {
      breaks.push({ x: end + 0.5 + widths.silence / 2, ns: timeNs[point] - lastNs });
      floor = end + widths.silence;
    }
    const isFault = kind[point] === pointCode.down || kind[point] === pointCode.up || kind[point] === pointCode.partition;
    // The end of an arrow that was lost before a recovery stays at its left.
    if (isFault) floor = Math.max(floor, end + (kind[point] === pointCode.down ? 0 : 1));
    const leastX = Math.max(level[own] + 1, floor + 1, cause[point] < 0 ? 0 : after + widths.arrow);
    x[point] = level[own] = keepOverlaps(point, leastX);
    const peer = untracedPeerAt(graph, point);
    if (peer >= 0) {
      // The ends on its line have no points. They keep the order in which the traced nodes have sent and received.
      const toPeer = kind[point] === pointCode.send ? widths.stub : -widths.stub;
      x[point] = level[own] = Math.max(x[point], level[peer] + 0.5 - toPeer);
      level[peer] = x[point] + toPeer;
    }
    if (kind[point] === pointCode.partition) floor = x[point];
    end = Math.max(end, x[point]);
    lastNs = timeNs[point] < lastNs ? lastNs : timeNs[point];
  }
  if (finalSilence === undefined && silentNs > 0) placeFinalSilence();
  return { x, folds, breaks, fromX: 0, toX: end + widths.arrow, stubX: widths.stub, finalSilence };
}

/**
 * Two states overlap if each starts before the other ends. So a state ends right of all earlier starts, and does not start left of an
 * earlier end. The function takes the drawn points in order, each with its least position, and returns its position.
 */
function overlapKeeper({ points: { kind, node }, nodes }: NodeGraph): (point: number, leastX: number) => number {
  const hasState = new Uint8Array(nodes.length);
  let lastStartX = 0;
  let lastEndX = 0;
  return (point, leastX) => {
    const isStart = kind[point] === pointCode.state;
    if (!isStart && !endsLife(kind[point])) return leastX;
    const endsState = hasState[node[point]] === 1;
    // A node without a state can share its end with the other nodes of its thread.
    const afterStarts = endsState || !isStart ? lastStartX + widths.overlap : 0;
    const x = Math.max(leastX, afterStarts, isStart ? lastEndX : 0);
    if (isStart) lastStartX = Math.max(lastStartX, x);
    if (endsState) lastEndX = Math.max(lastEndX, x);
    hasState[node[point]] = Number(isStart);
    return x;
  };
}

function endsLife(code: number): boolean {
  return code === pointCode.down || code === pointCode.end || code === pointCode.exit;
}
