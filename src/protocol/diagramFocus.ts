// The selection of the Messages view: how a view asks for one, and what it is told about it.

import type { DiagramOptions, Order } from '../layout/diagram/diagram.ts';
import { diagramAxes } from '../layout/diagram/diagram.ts';
import { type Check, integer, isBoolean, isIndex, isNumber, listOf, oneOf, shape, text } from '../model/checks.ts';
import type { EventIndex } from '../model/trace/indexes.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../model/units.ts';
import { isSelection, type Selection } from './selection.ts';
import type { VariableMessage } from './simulatedRuns.ts';
import type { StateNotes } from './stateNotes.ts';

const moves = ['stay', 'next', 'previous', 'above', 'below', 'cause', 'effect'] as const;
export type Move = (typeof moves)[number];

export type FocusTarget =
  | { readonly kind: 'point'; readonly point: number; readonly move: Move }
  /** The first point that is drawn at or after a position, or a time. */
  | { readonly kind: 'position' | 'time'; readonly at: number }
  /** The next point after `after` whose description has all these words. */
  | { readonly kind: 'find'; readonly text: string; readonly after: number }
  /** The cut that these items have in their past. The first one is selected. */
  | { readonly kind: 'items'; readonly items: readonly Selection[] };

export interface DiagramFocus extends Order {
  readonly event: EventIndex;
  readonly row: number;
  readonly x: number;
  readonly timeNs: Nanoseconds;
  /** If it is folded, the view unfolds `timeNs` and asks again. */
  readonly isFolded: boolean;
  /** `server 5 received requestVoteReply from server 2` */
  readonly title: string;
  /** What has become of its messages, and how the state of its node has changed. */
  readonly sentences: readonly string[];
  readonly source: SourceLocation | null;
  readonly counts: { readonly before: number; readonly concurrent: number; readonly after: number; readonly unknown?: number };
  /** What its clock depends on that is not drawn as it happened. */
  readonly clockNotes: readonly string[];
  /** Whether the cut also has the past of other points, as that of a violation does. */
  readonly isWiderCut: boolean;
  /** The state of each row at the cut. A text stands for all its cells. */
  readonly states: { readonly fields: readonly string[]; readonly rows: readonly (readonly string[] | string)[] };
  /** Only in a simulated run: the messages that it sends or receives, and whether its node is down afterwards. */
  readonly simulated?: { readonly messages: readonly VariableMessage[]; readonly isSend: boolean; readonly isDown: boolean };
}

/** What the panel says about the whole diagram. */
export interface DiagramNotes extends StateNotes {
  readonly invariants: readonly InvariantLine[];
  /** The first crashes, restarts and partitions, and the marks unless they are many. */
  readonly milestones: readonly { readonly point: number; readonly text: string }[];
  /** Whether only the start of the trace has been read. */
  readonly isPartial: boolean;
  /** The number of messages without a name whose threads had used up their budget of stacks. */
  readonly unreadStacks: number;
  /** Why messages may be missing although the trace has no gap. */
  readonly warnings: readonly string[];
  /** By row: the position of its command in a cluster; otherwise −1. */
  readonly starts: readonly number[];
}

export interface InvariantLine {
  readonly text: string;
  readonly isViolated: boolean;
  /** Whether this run has violated it, and not only another order of its events. */
  readonly isCertain: boolean;
  /** The earliest cut that violates it. */
  readonly items: readonly Selection[];
}

export const isDiagramOptions: Check<DiagramOptions> = shape({
  axis: oneOf(diagramAxes),
  toggled: listOf(text(), 1000),
  folds: isBoolean,
  unfolded: listOf(isNumber, 1000),
  showsOutput: isBoolean,
  showsClocks: isBoolean,
  usesLamport: isBoolean,
});

const targetChecks = [
  shape({ kind: oneOf(['point']), point: isIndex, move: oneOf(moves) }),
  shape({ kind: oneOf(['position', 'time']), at: isNumber }),
  shape({ kind: oneOf(['find']), text: text(1000), after: integer(-1) }),
  shape({ kind: oneOf(['items']), items: listOf(isSelection, 1000) }),
];

export const isFocusTarget: Check<FocusTarget> = (value): value is FocusTarget => targetChecks.some((check) => check(value));
