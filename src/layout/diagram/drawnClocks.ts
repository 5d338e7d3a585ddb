// The clocks of a diagram, and the arrows that it has besides its messages.
//
// An event is a send, a receive or a mark that is drawn or folded, or a change of state that none of these has caused. A clock counts the
// events from which drawn arrows lead to it, so it follows from the picture by the textbook rule. Hidden messages and nodes without a row
// can order further events. An indirect arrow joins each such pair, and changes no clock.

import { acceptDetail, type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import type { Arrangement } from './arrange.ts';
import type { Link } from './diagram.ts';

type Edge = Pick<Link, 'kind' | 'cause' | 'effect'>;

function isDot({ shown, graph, rowOf }: Arrangement, point: number): boolean {
  return shown[point] > 0 && graph.points.kind[point] !== pointCode.partition && rowOf[graph.points.node[point]] >= 0;
}

/** By point: 1 for an event. */
const eventFlagsOf = oncePerTrace((arrangement: Arrangement) => {
  const { points, stateTriggers } = arrangement.graph;
  const flags = new Uint8Array(points.count);
  /** The triggers of which a change is an event already. */
  const counted = new Set<number>();
  for (let point = 0; point < points.count; point++) {
    if (points.kind[point] > pointCode.mark || !isDot(arrangement, point)) continue;
    if (points.kind[point] === pointCode.state) {
      const trigger = stateTriggers?.get(point);
      if (trigger === undefined || flags[trigger] === 1 || counted.has(trigger)) continue;
      counted.add(trigger);
    }
    flags[point] = 1;
  }
  return flags;
});

export function isEvent(arrangement: Arrangement, point: number): boolean {
  return eventFlagsOf(arrangement)[point] === 1;
}

/** The graph with only those edges between nodes that are drawn as a message, a start or an end. */
export const drawnGraphOf: (arrangement: Arrangement) => NodeGraph = oncePerTrace((arrangement: Arrangement) => {
  const { graph } = arrangement;
  const cause = graph.points.cause.map((from, point) => (hasArrow(arrangement, point) ? from : -1));
  return { ...graph, points: { ...graph.points, cause } };
});

/** By point: its Lamport timestamp. O(points). */
export const lamportTimesOf: (arrangement: Arrangement) => Int32Array = oncePerTrace((arrangement: Arrangement) => {
  const { points, nodes } = drawnGraphOf(arrangement);
  const times = new Int32Array(points.count);
  const lastTimes = new Int32Array(nodes.length);
  for (let point = 0; point < points.count; point++) {
    const own = points.node[point];
    const known = Math.max(lastTimes[own], times[points.cause[point]] ?? 0);
    times[point] = lastTimes[own] = known + Number(isEvent(arrangement, point));
  }
  return times;
});

/** All arrows that are no messages. O(points × rows), once for each arrangement. */
export const edgesOf: (arrangement: Arrangement) => readonly Edge[] = oncePerTrace((arrangement: Arrangement) => {
  const { count, node, kind, cause } = arrangement.graph.points;
  const edges: Edge[] = [];
  const eventsOfRow = arrangement.nodes.map((): number[] => []);
  const connects = findConnects(arrangement);
  for (let effect = 0; effect < count; effect++)
    if (kind[effect] !== pointCode.receive && hasArrow(arrangement, effect))
      edges.push({ kind: kind[effect] === pointCode.start ? 'start' : 'end', cause: cause[effect], effect });
  walkEvents(arrangement, cause.subarray(0, count), (effect, entries) => {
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

/** The vector clocks of these events, by row. O(points × rows). */
export function clocksOf(arrangement: Arrangement, points: readonly number[]): ReadonlyMap<number, readonly number[]> {
  const clocks = new Map<number, readonly number[]>(points.map((point) => [point, []]));
  const end = points.reduce((last, point) => Math.max(last, point + 1), 0);
  walkEvents(arrangement, drawnGraphOf(arrangement).points.cause.subarray(0, end), (point, entries) => {
    if (clocks.has(point))
      clocks.set(
        point,
        Array.from(entries, (entry) => entry >> 1),
      );
  });
  return clocks;
}

/** Whether the edge from the cause of this point is drawn as a message, a start or an end. */
function hasArrow(arrangement: Arrangement, point: number): boolean {
  const { graph, diagram } = arrangement;
  const { kind, cause, detail } = graph.points;
  if (!isDot(arrangement, point) || !isDot(arrangement, cause[point])) return false;
  return kind[point] !== pointCode.receive || !diagram.names[graph.messages.name[detail[point]]].isHidden;
}

/**
 * Visits the events among the points that `cause` has. An entry is twice the count of its row, plus 1 if the drawn arrows lead from the last event
 * that it counts. So of two equal counts, the maximum keeps the one that needs no indirect arrow. The array is reused.
 */
function walkEvents(arrangement: Arrangement, cause: Int32Array, visit: (event: number, entries: Int32Array) => void): void {
  const { graph, rowOf, nodes } = arrangement;
  const { node } = graph.points;
  const entriesOfNode = graph.nodes.map(() => new Int32Array(nodes.length).fill(1));
  const sent = new SentEntries(cause);
  for (let point = 0; point < cause.length; point++) {
    const [entries, row] = [entriesOfNode[node[point]], rowOf[node[point]]];
    if (cause[point] >= 0) sent.merge(cause[point], entries, hasArrow(arrangement, point) ? rowOf[node[cause[point]]] : -1);
    if (isEvent(arrangement, point)) {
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

  /** `drawnRow`: that of the cause if its arrow is drawn; otherwise −1. */
  merge(cause: number, into: Int32Array, drawnRow: number): void {
    const entries = this.#byCause.get(cause)!;
    for (let row = 0; row < into.length; row++) into[row] = Math.max(into[row], entries[row] | Number(row === drawnRow));
    if (--this.#effects[cause] > 0) return;
    this.#byCause.delete(cause);
    this.#spare.push(entries);
  }
}
