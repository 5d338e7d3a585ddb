// Groups the sends that read as one broadcast, so that they share a label.
//
// A loop over the peers makes several sends, and each is an event. They belong together while they have one name and the same values,
// each has another receiver, and their node does nothing in between but receive messages and send replies.

import type { Diagram, DiagramSlice, Dot } from './diagram.ts';

interface Broadcast {
  readonly first: Dot;
  readonly receivers: Set<number>;
}

/** By the point of each send: the point of the first send of its broadcast. O(dots + arrows). */
export function findBroadcasts({ names }: Diagram, { dots, arrows, breaks, folds }: DiagramSlice): ReadonlyMap<number, number> {
  const arrowsBySend = Map.groupBy(arrows, ({ send }) => send);
  const borders = [...breaks.map(({ x }) => x), ...folds.map(({ fromX }) => fromX)].sort((a, b) => b - a);
  const openByRow = new Map<number, Broadcast>();
  const firstSends = new Map<number, number>();
  for (const dot of dots) {
    for (; borders.at(-1)! < dot.x; borders.pop()) openByRow.clear();
    if (dot.kind !== 'send') {
      if (dot.kind !== 'mark' && dot.kind !== 'receive') openByRow.delete(dot.row);
      continue;
    }

    const receivers = (arrowsBySend.get(dot.point) ?? []).map(({ toRow }) => toRow);
    const open = openByRow.get(dot.row);
    const isSame = open !== undefined && open.first.name === dot.name && open.first.values === dot.values;
    const broadcast = isSame && !receivers.some((row) => open.receivers.has(row)) ? open : { first: dot, receivers: new Set<number>() };
    for (const row of receivers) broadcast.receivers.add(row);
    const interrupts = names[dot.name]?.isReply && open !== undefined && !names[open.first.name]?.isReply;
    if (!interrupts) openByRow.set(dot.row, broadcast);
    firstSends.set(dot.point, broadcast.first.point);
  }
  return firstSends;
}
