// Chooses the arrows of the swim-lanes that are drawn strong and with their names. The others are faint lines.

import type { Tile } from '../../../src/layout/geometry.ts';
import type { ArrowLines, MessageLines } from '../../../src/layout/threads/threadGeometry.ts';
import type { TimelinePosition } from '../../../src/protocol/timelineSource.ts';
import { type Scale, xOf } from '../scale.ts';
import type { VisibleMessages } from '../threads/drawMessages.ts';
import type { MessagePath } from '../threads/messagePaths.ts';

export interface ArrowSelection {
  readonly messages: ReadonlySet<number>;
  /** Null unless a bar or a call is selected. */
  readonly bar: TimelinePosition | null;
}

/** More arrows hide the bars, and each other. */
const maxStrongArrows = 100;
/** An arrow ends where its thread has received it, which is just before the call runs. */
const reachPixels = 3;

type Arrows = VisibleMessages<ArrowLines & Partial<Pick<MessageLines, 'message'>>>;

export function isThicket({ messages, wakeUps }: Tile): boolean {
  return messages.from.length + (wakeUps?.from.length ?? 0) > maxStrongArrows;
}

/** Those of the selection. Without one, all of them, unless they are too many. */
export function strongPaths(
  { lines, paths }: Arrows,
  { messages, bar }: ArrowSelection,
  tile: Tile,
  screen: Scale,
): readonly MessagePath[] {
  if (bar === null && messages.size === 0) return isThicket(tile) ? [] : paths;
  const isOnBar = (row: number, x: number): boolean =>
    row === bar?.row && x >= xOf(screen, bar.fromNs) - reachPixels && x <= xOf(screen, bar.toNs) + reachPixels;
  return paths.filter(
    ({ line, segments }) =>
      messages.has(lines.message?.[line] ?? -1) ||
      isOnBar(lines.fromRow[line], segments[0].x0) ||
      isOnBar(lines.toRow[line], segments.at(-1)!.x1),
  );
}
