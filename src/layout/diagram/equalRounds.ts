// Finds rounds of messages that repeat the one before them, as heartbeats do.
//
// The *kind* of a message is its sender, receiver, name, values and fate. A *round* lasts until one of its kinds is sent again, or until
// something else than a message happens. With the kinds a, b and v:
//
//     v a b │ a b │ b a │ a b │ a ■ …       ■ is a change of state
//           └─── folded ──────┘
//
// A round *repeats* if the last drawn round has all its kinds, and it has as many as the rounds that it is folded with.

import { type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import type { DiagramName } from './diagram.ts';

/** The points from `first` to `last`. */
export interface Stretch {
  readonly first: number;
  readonly last: number;
  /** Set if it consists of equal rounds. */
  readonly rounds?: number;
}

interface Round {
  readonly kinds: Set<string>;
  readonly first: number;
  last: number;
  /** Whether its first sender had been idle, so that a timer has started it and not the previous round. */
  readonly isAfterPause: boolean;
  /** Whether only messages lie between it and the previous round. */
  readonly follows: boolean;
}

/** Fewer take no more room than their fold. */
const minRounds = 3;

/** `shown`: by point, 0 if it is hidden. `kept`: points that are never folded. `pauseNs`: much longer than a message takes. O(points + messages). */
export function findEqualRounds(
  graph: NodeGraph,
  names: readonly DiagramName[],
  shown: Uint8Array,
  kept: ReadonlySet<number>,
  pauseNs: number,
): readonly Stretch[] {
  const rounds = splitIntoRounds(graph, kindsByPoint(graph, names), shown, kept, pauseNs);
  const stretches: Stretch[] = [];
  for (let from = 1, to = 1; from < rounds.length; from = Math.max(to, from + 1)) {
    const { kinds } = rounds[from];
    if (!hasAll(rounds[from - 1], kinds)) continue;
    const isEqual = (round: Round): boolean => round.follows && round.kinds.size === kinds.size && hasAll(round, kinds);
    for (to = from; to < rounds.length && isEqual(rounds[to]);) to++;

    const equal = rounds.slice(from, to);
    const isPeriodic = 2 * equal.filter(({ isAfterPause }) => isAfterPause).length > equal.length;
    if (equal.length >= minRounds && isPeriodic) stretches.push({ first: equal[0].first, last: equal.at(-1)!.last, rounds: equal.length });
  }
  return stretches;
}

function hasAll(round: Round, kinds: ReadonlySet<string>): boolean {
  return [...kinds].every((kind) => round.kinds.has(kind));
}

/** Each message is at its send, or else at its receive. */
function kindsByPoint({ messages }: NodeGraph, names: readonly DiagramName[]): readonly (string | undefined)[] {
  const { count, send, receive, from, to, name, values, fate } = messages;
  const kinds: string[] = [];
  for (let at = 0; at < count; at++) {
    const point = send[at] < 0 ? receive[at] : send[at];
    if (point >= 0 && !names[name[at]].isHidden)
      kinds[point] = `${kinds[point] ?? ''}${from[at]} ${to[at]} ${name[at]} ${values[at]} ${fate[at]},`;
  }
  return kinds;
}

function splitIntoRounds(
  { points: { count, node, kind, timeNs }, nodes }: NodeGraph,
  kindOf: readonly (string | undefined)[],
  shown: Uint8Array,
  kept: ReadonlySet<number>,
  pauseNs: number,
): readonly Round[] {
  const rounds: Round[] = [];
  const lastActNs = new Float64Array(nodes.length);
  let open: Round | undefined;
  for (let point = 0; point < count; point++) {
    if (shown[point] === 0) continue;
    const own = kindOf[point];
    if (kind[point] > pointCode.receive || kept.has(point)) open = undefined;
    else if (own !== undefined && (open === undefined || open.kinds.has(own))) {
      const isAfterPause = timeNs[point] - lastActNs[node[point]] > pauseNs;
      open = { kinds: new Set([own]), first: point, last: point, isAfterPause, follows: open !== undefined };
      rounds.push(open);
    } else if (open !== undefined) {
      open.last = point;
      if (own !== undefined) open.kinds.add(own);
    }
    lastActNs[node[point]] = timeNs[point];
  }
  return rounds;
}

/** Joins those that overlap. */
export function joinStretches(all: readonly Stretch[]): readonly Stretch[] {
  const joined: Stretch[] = [];
  for (const next of all.toSorted((a, b) => a.first - b.first || b.last - a.last)) {
    const before = joined.at(-1);
    if (before === undefined || before.last < next.first) joined.push(next);
    else if (before.last < next.last) joined[joined.length - 1] = { first: before.first, last: next.last };
  }
  return joined;
}
