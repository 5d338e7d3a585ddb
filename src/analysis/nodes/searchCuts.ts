// Visits the consistent cuts of the changes of state, each once, for Cooper and Marzullo's "possibly".

import type { NodeState } from '../../model/trace/nodes.ts';
import { changesState, type Status, statusAfter } from './cuts.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';

export type GlobalState = Readonly<Record<string, NodeState>>;

interface Change {
  readonly point: number;
  /** Index among the nodes that have a state. */
  readonly member: number;
  readonly status: Status;
  /** For each member: the number of its changes in the past of this one, including it. */
  readonly clock: Int32Array;
  /** The nodes of a thread end together. For all but the last: that one. */
  until?: Change;
}

export interface Lattice {
  readonly names: readonly string[];
  /** In the order of time. */
  readonly changes: readonly Change[];
  readonly byMember: readonly (readonly Change[])[];
  /** Whether a node without a state may have one that was not recorded. */
  readonly hasGaps: boolean;
}

/** Of all clocks together: 256 MB. */
const maxEntries = 64e6;

/** Null if it is too large. O(points × nodes with a state). */
export function latticeOf(graph: NodeGraph, hasGaps = false): Lattice | null {
  const { count, node, kind, cause } = graph.points;
  const memberOf = new Int32Array(graph.nodes.length).fill(-1);
  const names: string[] = [];
  for (let point = 0; point < count; point++)
    if (kind[point] === pointCode.state && memberOf[node[point]] < 0) memberOf[node[point]] = names.push(graph.nodes[node[point]].name) - 1;
  const byMember = names.map((): Change[] => []);
  const changes: Change[] = [];
  // Points share a clock until it changes.
  const latest = new Array<Int32Array>(graph.nodes.length).fill(new Int32Array(names.length));
  const clocks = new Array<Int32Array>(count);
  for (let point = 0, entries = 0; point < count; point++) {
    const [before, member] = [latest[node[point]], memberOf[node[point]]];
    const other = cause[point] < 0 ? before : clocks[cause[point]];
    let clock =
      other !== before && other.some((value, at) => value > before[at]) ? before.map((value, at) => Math.max(value, other[at])) : before;
    if (member >= 0 && changesState(graph, point)) {
      clock = clock.with(member, clock[member] + 1);
      const change = { point, member, status: statusAfter(graph, point, byMember[member].at(-1)?.status ?? null), clock };
      changes.push(change);
      byMember[member].push(change);
    }
    if (clock !== before) entries += names.length;
    if (entries > maxEntries) return null;
    clocks[point] = latest[node[point]] = clock;
  }
  const ends = changes.filter(({ point }) => kind[point] === pointCode.down || kind[point] === pointCode.end);
  for (const together of Map.groupBy(ends, ({ point }) => graph.points.event[point]).values())
    for (const change of together.slice(0, -1)) change.until = together.at(-1)!;
  return { names, changes, byMember, hasGaps };
}

/** A cut has the number of changes of each member. Returns false to end the search. The cut is reused. */
type Visit = (cut: Int32Array) => boolean;

/** The cuts through which the run has gone. */
export function visitRun({ names, changes }: Lattice, visit: Visit): void {
  const cut = new Int32Array(names.length);
  for (const { member } of changes) {
    cut[member]++;
    if (!visit(cut)) return;
  }
}

/**
 * All consistent cuts but the empty one, in the order of their latest changes. Needs no memory for those that it has visited: from the
 * past of the latest change, it adds earlier ones only in the order of time. O(cuts × members²).
 */
export function visitCuts({ changes, byMember }: Lattice, visit: Visit): void {
  const added: Change[] = [];
  for (const latest of changes) {
    const cut = latest.clock.slice();
    const canAdd = (change: Change | undefined): change is Change =>
      change !== undefined &&
      change.point < latest.point &&
      change.point > (added.at(-1)?.point ?? -1) &&
      change.clock.every((value, member) => value <= cut[member] || member === change.member);
    if (!visit(cut)) return;
    for (let member = 0; member < cut.length || added.length > 0; member++) {
      if (member === cut.length) {
        ({ member } = added.pop()!);
        cut[member]--;
        continue;
      }
      const next = byMember[member][cut[member]];
      if (!canAdd(next)) continue;
      added.push(next);
      cut[member]++;
      if (!visit(cut)) return;
      member = -1;
    }
  }
}

/** Without the nodes that are down, or have no state yet. Null if it is unknown, or no state of the program. */
export function stateAt({ names, byMember, hasGaps }: Lattice, cut: Int32Array): GlobalState | null {
  const state: Record<string, NodeState> = {};
  for (let member = 0; member < cut.length; member++) {
    const last = cut[member] === 0 ? undefined : byMember[member][cut[member] - 1];
    const [status, until] = [last?.status ?? null, last?.until];
    if ((hasGaps && status === null) || (until !== undefined && cut[until.member] < until.clock[until.member])) return null;
    if (status === null || status === 'down') continue;
    if (names[member] === '__proto__') Object.defineProperty(state, '__proto__', { value: status, enumerable: true });
    else state[names[member]] = status;
  }
  return Object.freeze(state);
}

/** The last change of each member in a cut, the latest first. */
export function pointsOf({ byMember }: Lattice, cut: Int32Array): readonly number[] {
  return byMember.flatMap((own, member) => own[cut[member] - 1]?.point ?? []).sort((a, b) => b - a);
}
