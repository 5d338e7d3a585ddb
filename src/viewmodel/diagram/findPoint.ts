// Finds the point of a diagram that a view asks for. All searches take O(points).

import { pointCode } from '../../analysis/nodes/nodeGraph.ts';
import type { Arrangement } from '../../layout/diagram/arrange.ts';
import { shownCode } from '../../layout/diagram/choosePoints.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { FocusTarget, Move } from '../../protocol/diagramFocus.ts';
import type { Selection } from '../../protocol/selection.ts';
import { eventOfItem } from '../causes/eventOfItem.ts';
import { checkSelection } from '../checkSelection.ts';
import { searchText } from './describePoint.ts';

/** The first one is the selected point; all of them make the cut. Empty if there is none. */
export function findPoints(index: TraceIndex, arrangement: Arrangement, target: FocusTarget): readonly number[] {
  const { graph, shown, x } = arrangement;
  const { count, timeNs } = graph.points;
  const found = (...points: readonly number[]): readonly number[] => points.filter((point) => point >= 0 && point < count);
  switch (target.kind) {
    case 'point':
      return target.point < count ? found(moveFrom(arrangement, target.point, target.move)) : [];
    case 'position':
      return found(best(arrangement, (point) => (x[point] >= target.at ? x[point] : Number.NaN)));
    case 'time':
      return found(best(arrangement, (point) => Math.abs(timeNs[point] - target.at), shownCode.folded));
    case 'items':
      return found(...target.items.map((item) => pointOfItem(index, arrangement, checkSelection(index.trace, item))));
    case 'find': {
      // A number belongs to the word before it, as in `term 2`.
      const words = target.text.toLowerCase().split(/\s+(?![\s\d])/);
      for (let step = 1; step <= count; step++) {
        const point = (target.after + step) % count;
        if (shown[point] > 0 && words.every((word) => searchText(arrangement, point).includes(word))) return [point];
      }
      return [];
    }
  }
}

/** The point with the least cost, the earliest of several; −1 if all costs are NaN. */
function best({ graph, shown }: Arrangement, costOf: (point: number) => number, least: number = shownCode.drawn): number {
  let [found, lowest] = [-1, Number.POSITIVE_INFINITY];
  for (let point = 0; point < graph.points.count; point++) {
    if (shown[point] < least) continue;
    const cost = costOf(point);
    if (cost < lowest) [found, lowest] = [point, cost];
  }
  return found;
}

/** `next` goes from left to right, which is an order in which no effect comes before its cause. */
function moveFrom(arrangement: Arrangement, from: number, move: Move): number {
  const { graph, x, rowOf, shown } = arrangement;
  const { node, cause, count } = graph.points;
  switch (move) {
    case 'stay':
      return from;
    case 'next':
      return best(arrangement, (point) => ((x[point] - x[from] || point - from) > 0 ? x[point] : Number.NaN));
    case 'previous': {
      const isBefore = (point: number): boolean => (x[point] - x[from] || point - from) < 0;
      const nearest = best(arrangement, (point) => (isBefore(point) ? -x[point] : Number.NaN));
      return best(arrangement, (point) => (isBefore(point) && x[point] === x[nearest] ? count - point : Number.NaN));
    }
    case 'cause':
      return shown[cause[from]] > 0
        ? cause[from]
        : best(arrangement, (point) => (node[point] === node[from] && point < from ? -point : Number.NaN));
    case 'effect': {
      const receive = best(arrangement, (point) => (cause[point] === from ? point : Number.NaN), shownCode.folded);
      return receive >= 0 ? receive : best(arrangement, (point) => (node[point] === node[from] && point > from ? point : Number.NaN));
    }
    default: {
      const rowsAway = (point: number): number => (rowOf[node[point]] - rowOf[node[from]]) * (move === 'below' ? 1 : -1);
      const row =
        rowOf[node[best(arrangement, (point) => (rowsAway(point) > 0 && rowOf[node[point]] >= 0 ? rowsAway(point) : Number.NaN))]];
      return best(arrangement, (point) => (rowOf[node[point]] === row ? Math.abs(x[point] - x[from]) : Number.NaN));
    }
  }
}

/** The point of its event, else the nearest one of its thread that is shown, else that of any thread. */
function pointOfItem(index: TraceIndex, arrangement: Arrangement, item: Selection): number {
  const { trace } = index;
  const { points, messages } = arrangement.graph;
  const message = item.kind === 'message' ? messages.row.indexOf(item.index) : -1;
  const end = message < 0 ? -1 : Math.max(messages.send[message], messages.receive[message]);
  if (arrangement.shown[end] > 0) return end;
  const event = eventOfItem(index, item);
  if (event < 0) return -1;
  const own = points.event.findIndex(
    (each, point) => each === event && point < points.count && (arrangement.shown[point] > 0 || points.kind[point] === pointCode.state),
  );
  if (own >= 0) return own;
  const [thread, atNs] = [threadOfEvent(trace, event), trace.events.timeNs.at(event)];
  const distance = (point: number): number => Math.abs(trace.events.timeNs.at(points.event[point]) - atNs);
  const near = best(
    arrangement,
    (point) => (threadOfEvent(trace, points.event[point]) === thread ? distance(point) : Number.NaN),
    shownCode.folded,
  );
  return near >= 0 ? near : best(arrangement, distance, shownCode.folded);
}
