// What a view shows about the causes and effects of an item, and about its order with other events.

import type { LaneIndex } from '../model/trace/indexes.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { Selection } from './selection.ts';

export interface ThreadLanes {
  readonly lane: LaneIndex;
  /** The lane of the row that shows the thread while its band is collapsed. */
  readonly band: LaneIndex;
}

export interface LanePoint extends ThreadLanes {
  readonly atNs: Nanoseconds;
}

export interface CauseStep {
  readonly text: string;
  /** The formatted duration, or the time of a step that has none. */
  readonly time: string;
  /** The text at its part of the line; empty for a step without a duration. */
  readonly label: string;
  readonly source: SourceLocation | null;
  readonly select: Selection;
  /** The name and hue of the thread in which it ends. */
  readonly thread: string;
  readonly hue: number;
  readonly from: LanePoint;
  readonly to: LanePoint;
  /** Set for a callback of Node.js or of a package that only passes the chain on. A list shows it on request. */
  readonly isRuntime?: true;
}

/** The numbers of a thread's events by their order with the selected one. */
export interface ThreadOrder extends ThreadLanes {
  readonly thread: string;
  readonly hue: number;
  readonly isOwn: boolean;
  readonly before: number;
  readonly concurrent: number;
  /** Set if a peer that was not traced may have ordered some of these. */
  readonly isUnknown?: true;
  readonly after: number;
  /** From the last event before the selected one to the first event after it, or else the start and end of the thread. */
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

export interface Causes {
  /** Of a wait: the step that took the largest part of it, unless the chain starts with that. */
  readonly largest?: CauseStep;
  /** The question that the causes answer. */
  readonly title: string;
  /** If the question is about the duration of a wait, its start. Earlier steps are no part of the answer. */
  readonly waitStartNs?: Nanoseconds | undefined;
  /** The item itself. */
  readonly own: CauseStep;
  /** The latest first. `end` says why the list ends. */
  readonly cause: { readonly steps: readonly CauseStep[]; readonly end: string };
  /** The earliest first. `end` is empty if there is nothing to add. */
  readonly effect: { readonly steps: readonly CauseStep[]; readonly end: string };
  /** The moment that `order` refers to. */
  readonly point: LanePoint;
  /** Of very many threads, those with the most concurrent events. */
  readonly order: readonly ThreadOrder[];
  readonly orderSummary: string;
}

/** Which of two items, A and B, happened first. */
export interface PairOrder {
  readonly verdict: string;
  readonly explanation: string;
  readonly items: readonly { readonly name: 'A' | 'B'; readonly step: CauseStep; readonly point: LanePoint }[];
  /** The steps from the first of `items` to the second; null if nothing connects them. */
  readonly steps: readonly CauseStep[] | null;
  /** The number of steps that are missing at the end of `steps`. */
  readonly omitted: number;
}

/** A part of the children of a node in the tree of events. */
export interface OutlinePage {
  readonly items: readonly { readonly name: string; readonly select: Selection }[];
  /** The `skipped` of the request for the next part; null after the last one. */
  readonly next: number | null;
}
