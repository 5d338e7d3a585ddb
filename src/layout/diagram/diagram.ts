// The types of the space-time diagram. A position `x` is a column in logical time, and nanoseconds in real time.

import type { SilentNode } from '../../analysis/nodes/finalSilence.ts';
import type { PointKind } from '../../analysis/nodes/nodeGraph.ts';
import type { FaultKind } from '../../model/kinds/faultKinds.ts';
import type { Nanoseconds } from '../../model/units.ts';

export const diagramAxes = ['logical', 'real'] as const;

export interface DiagramOptions {
  readonly axis: (typeof diagramAxes)[number];
  /** The names that are hidden although they are shown at first, and the reverse. */
  readonly toggled: readonly string[];
  /** Whether routine stretches are folded, in logical time. */
  readonly folds: boolean;
  /** A time in each stretch that is not folded. */
  readonly unfolded: readonly Nanoseconds[];
  /** Whether the lines that nodes print are marks. */
  readonly showsOutput: boolean;
  /** Whether each event has its clock below it. */
  readonly showsClocks: boolean;
  /** Whether these are Lamport timestamps, and not vector clocks. */
  readonly usesLamport: boolean;
}

export const defaultDiagramOptions: DiagramOptions = {
  axis: 'logical',
  toggled: [],
  folds: true,
  unfolded: [],
  showsOutput: false,
  showsClocks: false,
  usesLamport: false,
};

/** Brings the launcher back if it is among {@link DiagramOptions.toggled}. It is the key of the name that its folded messages have. */
export const launcherKey = '\nlauncher';

/** The clocks of more nodes are too high to write them at every event. */
export const maxClockRows = 16;

/** The number of entries of the clocks that are written below the events; 0 if there are none. */
export function clockLengthOf({ showsClocks, usesLamport }: DiagramOptions, rows: number): number {
  if (!showsClocks) return 0;
  if (usesLamport) return 1;
  return rows <= maxClockRows ? rows : 0;
}

export interface Extent {
  readonly fromX: number;
  readonly toX: number;
}

export interface DiagramName {
  /** For {@link DiagramOptions.toggled}. */
  readonly key: string;
  /** Empty for the messages without a name. */
  readonly text: string;
  /** On an arrow. That of a reply does not repeat its request. */
  readonly label: string;
  readonly count: number;
  readonly lost: number;
  /** A reply has the rank and the hue of its request. The most frequent name has rank 0. */
  readonly rank: number;
  readonly hue: number;
  readonly isReply: boolean;
  readonly isHidden: boolean;
  /** Set if its messages are empty, and only acknowledge their requests. */
  readonly isAcknowledgement?: true;
}

/** What does not depend on the visible range. */
export interface Diagram extends Extent {
  readonly axis: DiagramOptions['axis'];
  /** One for each row. */
  readonly nodes: readonly string[];
  /** By row: the color that its thread has in the timeline. */
  readonly hues?: readonly number[];
  /** The name of the node that only starts and stops the others, whether it is folded or not. */
  readonly launcher?: string;
  /** The number of nodes that have no row, because there are too many. */
  readonly omittedNodes: number;
  /** The number of nodes within threads that are at neither end of any message. */
  readonly silentNodes: number;
  /** By the index of a name. */
  readonly names: readonly DiagramName[];
  /** Of the mark that the program has chosen, else of the first fault, else of the first change of the leader, else of the first thing after the start-up that is not routine. */
  readonly startX: number;
  /** Where the next highlight starts, such as the new leader after a crash. */
  readonly outcomeX?: number;
  /** From the first to the last thing that is drawn. */
  readonly content: Extent;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly hasOwnTime: boolean;
  readonly hasFolds: boolean;
  /** For the overview: the times in which a node was in an unusual state, such as that of the leader. */
  readonly highlights: readonly Highlight[];
  /** For the overview: the times of crashes and partitions. */
  readonly faults: readonly Nanoseconds[];
  readonly violations: readonly Violation[];
  /** Only for a simulated run. */
  readonly simulation?: SimulatedDiagram;
  readonly silence?: Silence;
}

/** The time after the last message, if the nodes have lived on for long. It has no width in real time. */
export interface Silence extends Extent {
  readonly ns: Nanoseconds;
  readonly waits: readonly (SilentNode & { readonly row: number })[];
}

export interface Highlight {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly text: string;
  readonly hue: number;
  /** Those that overlap in time have different lanes. */
  readonly lane: number;
}

export interface SimulatedDiagram {
  readonly faults: readonly FaultMark[];
  /** By row. The id is empty for a node that the simulation does not know. */
  readonly nodes: readonly { readonly id: string; readonly isServer: boolean }[];
}

/** A fault of a simulated run. It extends over a pause, or over the arrow of its message. */
export interface FaultMark extends Extent {
  readonly kind: FaultKind;
  readonly point: number;
  readonly timeNs: Nanoseconds;
  readonly row: number;
  /** Of the receiver of its message; otherwise −1. */
  readonly toRow: number;
  readonly label: string;
  readonly sentence: string;
}

/** The earliest cut on which an invariant is false. */
export interface Violation {
  readonly text: string;
  /** Whether the run has not gone through this cut, but could have. */
  readonly isOnlyPossible: boolean;
  /** Of the change that has completed it. */
  readonly x: number;
  readonly row: number;
  readonly timeNs: Nanoseconds;
  /** By row: where the line of the cut crosses it. */
  readonly cutX: readonly number[];
}

export interface Dot {
  readonly point: number;
  readonly row: number;
  readonly x: number;
  readonly timeNs: Nanoseconds;
  readonly kind: PointKind;
  /** Of a send: the index of its name; otherwise −1. */
  readonly name: number;
  /** Of a send: its values, such as `(2, yes)`. */
  readonly values: string;
  readonly text: string;
  /** See {@link clockLengthOf}. A point that clocks don't count has none. */
  readonly clock?: readonly number[];
}

/**
 * An arrow that is no message. `start`, `end`: of a thread. `indirect`: an order between two events that comes from something that is not
 * shown, and that no other arrows give. `connect`: such an order from the opening of a connection to its acceptance.
 */
export interface Link extends Extent {
  readonly kind: 'start' | 'end' | 'indirect' | 'connect';
  readonly fromRow: number;
  readonly toRow: number;
  /** Points. */
  readonly cause: number;
  readonly effect: number;
}

/** A row is −1 if the node is unknown. */
export interface Arrow extends Extent {
  readonly fromRow: number;
  readonly toRow: number;
  readonly name: number;
  readonly values: string;
  /** Points; −1 if the end has no record. */
  readonly send: number;
  readonly receive: number;
  readonly isLost: boolean;
  /** Set if it was lost because its receiver was down, or did not listen. */
  readonly isRefused: boolean;
  /** Set if its receiver has no record of it, although it was traced or the message was declared. */
  readonly isInDoubt: boolean;
  /** Set for a call between instances, which is presumed to be a message. */
  readonly isPresumed?: true;
  /** Only in a simulated run: its number among the messages of its sender. */
  readonly nth?: number;
  /** Set if it waits for the user to deliver it. */
  readonly isPending?: true;
}

/** A part of a node's line in which the first field of its state is the same. */
export interface Band extends Extent {
  readonly row: number;
  readonly text: string;
  readonly hue: number;
  readonly isDown: boolean;
}

export interface Fold extends Extent {
  readonly atNs: Nanoseconds;
  readonly ns: Nanoseconds;
  readonly count: number;
  readonly lost: number;
  /** Set if it consists of equal rounds. */
  readonly rounds?: number;
  /** The most frequent name, and an ellipsis if there are others. */
  readonly text: string;
}

export interface Partition extends Extent {
  /** Those that are not in the largest group. Empty if the network has healed. */
  readonly rows: readonly number[];
  readonly text: string;
}

/** Everything to draw in a range. */
export interface DiagramSlice extends Extent {
  /** From left to right. Without the ends of arrows if there is a `density`. */
  readonly dots: readonly Dot[];
  readonly arrows: readonly Arrow[];
  readonly links: readonly Link[];
  readonly bands: readonly Band[];
  readonly folds: readonly Fold[];
  /** The long times between two events. Nodes may have computed in them. */
  readonly breaks: readonly { readonly x: number; readonly ns: Nanoseconds }[];
  readonly partitions: readonly Partition[];
  /** If there are too many messages to draw them: for each row, the ends of arrows in equal parts of the range. */
  readonly density: readonly (readonly number[])[] | null;
}

/** The order of all points relative to a selected one. */
export interface Order {
  readonly point: number;
  readonly clock: readonly number[];
  /** Set if the view shows Lamport timestamps. */
  readonly lamport?: number;
  /** By row: the last point in its past, and the first one in its future. */
  readonly past: readonly number[];
  readonly future: readonly number[];
  /** The same with all that an untraced peer may have connected, if that is more. */
  readonly possible?: Pick<Order, 'past' | 'future'>;
  /** By row: where the line of the cut crosses it. */
  readonly cutX: readonly number[];
}

/** On which sides of a range the diagram goes on. */
export function findMore({ content }: Diagram, { fromX, toX }: Extent): { readonly hasEarlier: boolean; readonly hasLater: boolean } {
  return { hasEarlier: content.fromX < fromX, hasLater: content.toX > toX };
}
