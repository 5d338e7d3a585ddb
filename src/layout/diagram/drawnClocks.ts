// The vector clocks of a diagram, and the arrows that they need besides its messages.
//
// An event is a point that is drawn or folded. Its clock counts the events of each row in its past. That past also leads through hidden
// messages and through nodes without a row. Wherever this adds an order, an indirect arrow joins the two events, so that each clock
// follows from the picture by the textbook rule.

import { acceptDetail, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import type { Arrangement } from './arrange.ts';
import type { Link } from './diagram.ts';

type Edge = Pick<Link, 'kind' | 'cause' | 'effect'>;

export function isEvent({ shown, graph, rowOf }: Arrangement, point: number): boolean {
  return shown[point] > 0 && graph.points.kind[point] !== pointCode.partition && rowOf[graph.points.node[point]] >= 0;
}

/** All arrows that are no messages, in the order of their effects. O(points × rows), once for each arrangement. */
export const edgesOf: (arrangement: Arrangement) => readonly Edge[] = oncePerTrace((arrangement: Arrangement) => {
  const { count, node, kind, cause } = arrangement.graph.points;
  const edges: Edge[] = [];
  const eventsOfRow = arrangement.nodes.map((): number[] => []);
  const connects = findConnects(arrangement);
  walkEvents(arrangement, count, (effect, entries) => {
    if (kind[effect] !== pointCode.receive && hasArrow(arrangement, effect))
      edges.push({ kind: kind[effect] === pointCode.start ? 'start' : 'end', cause: cause[effect], effect });
    for (let row = 0; row < entries.length; row++) {
      if (entries[row] % 2 !== 0) continue;
      const last = eventsOfRow[row][entries[row] / 2 - 1];
      edges.push({ kind: connects.has(`${last} ${effect}`) ? 'connect' : 'indirect', cause: last, effect });
    }
    eventsOfRow[arrangement.rowOf[node[effect]]].push(effect);
  });
  return edges;
});

/** For each connection, the last event before its `connect` and the first one after its acceptance. O(points). */
function findConnects(arrangement: Arrangement): ReadonlySet<string> {
  const { points, nodes } = arrangement.graph;
  const connects = new Set<string>();
  /** By link: the last event of its node. */
  const eventBefore = new Map<number, number>();
  const lastEvents = nodes.map(() => -1);
  const waiting = nodes.map((): number[] => []);
  for (let point = 0; point < points.count; point++) {
    const own = points.node[point];
    if (points.kind[point] === pointCode.link) {
      eventBefore.set(point, lastEvents[own]);
      if (points.detail[point] === acceptDetail) waiting[own].push(eventBefore.get(points.cause[point]) ?? -1);
    } else if (isEvent(arrangement, point)) {
      lastEvents[own] = point;
      while (waiting[own].length > 0) connects.add(`${waiting[own].pop()} ${point}`);
    }
  }
  return connects;
}

/** The clocks of these events, by row. O(points × rows). */
export function clocksOf(arrangement: Arrangement, points: readonly number[]): ReadonlyMap<number, readonly number[]> {
  const clocks = new Map<number, readonly number[]>(points.map((point) => [point, []]));
  const end = points.reduce((last, point) => Math.max(last, point + 1), 0);
  walkEvents(arrangement, end, (point, entries) => {
    if (clocks.has(point))
      clocks.set(
        point,
        Array.from(entries, (entry) => entry >> 1),
      );
  });
  return clocks;
}

/** Whether the edge from the cause of this event is drawn as a message, a start or an end. */
function hasArrow(arrangement: Arrangement, event: number): boolean {
  const { graph, diagram } = arrangement;
  const { kind, cause, detail } = graph.points;
  if (!isEvent(arrangement, cause[event])) return false;
  return kind[event] !== pointCode.receive || !diagram.names[graph.messages.name[detail[event]]].isHidden;
}

/**
 * Visits the events before the point `end`. An entry is twice the count of its row, plus 1 if the drawn arrows lead from the last event
 * that it counts. So of two equal counts, the maximum keeps the one that needs no indirect arrow. The array is reused.
 */
function walkEvents(arrangement: Arrangement, end: number, visit: (event: number, entries: Int32Array) => void): void {
  const { graph, rowOf, nodes } = arrangement;
  const { node, cause } = graph.points;
  const entriesOfNode = graph.nodes.map(() => new Int32Array(nodes.length).fill(1));
  const sent = new SentEntries(cause.subarray(0, end));
  for (let point = 0; point < end; point++) {
    const [entries, row] = [entriesOfNode[node[point]], rowOf[node[point]]];
    const isOwnEvent = isEvent(arrangement, point);
    if (cause[point] >= 0) sent.merge(cause[point], entries, isOwnEvent && hasArrow(arrangement, point));
    if (isOwnEvent) {
      entries[row] = (entries[row] | 1) + 2;
      visit(point, entries);
      for (let other = 0; other < entries.length; other++) entries[other] |= 1;
      entries[row]--;
    }
    sent.keep(point, entries);
  }
}

/** The entries at each cause, until its last effect. */
class SentEntries {
  readonly #effects: Uint32Array;
  readonly #byCause = new Map<number, Int32Array>();
  readonly #spare: Int32Array[] = [];

  constructor(causes: Int32Array) {
    this.#effects = new Uint32Array(causes.length);
    for (const cause of causes) if (cause >= 0) this.#effects[cause]++;
  }

  keep(point: number, entries: Int32Array): void {
    if (this.#effects[point] === 0) return;
    const copy = this.#spare.pop() ?? new Int32Array(entries.length);
    copy.set(entries);
    this.#byCause.set(point, copy);
  }

  merge(cause: number, into: Int32Array, isDrawn: boolean): void {
    const entries = this.#byCause.get(cause)!;
    for (let row = 0; row < into.length; row++) into[row] = Math.max(into[row], entries[row] | Number(isDrawn));
    if (--this.#effects[cause] > 0) return;
    this.#byCause.delete(cause);
    this.#spare.push(entries);
  }
}
