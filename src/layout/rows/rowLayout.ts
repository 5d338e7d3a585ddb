// The row list as the layout sees it, and the options from which it is built.

import type { LaneIndex } from '../../model/indexes.ts';
import type { Row } from '../geometry.ts';
import type { Grouping } from '../taskGroup.ts';

/** The user's changes to the row list. */
export interface RowOptions {
  /** Keys of the rows that are collapsed although they are expanded by default, or the other way around. */
  readonly toggled: readonly number[];
  /** Task groups with one row per task. */
  readonly oneTaskPerRow: readonly number[];
  /** Whether to hide lanes in which nothing ran. */
  readonly hideIdle: boolean;
}

/** What a row shows of its lane. `threads`: all threads of a collapsed machine or process; a grouping: one of the rows of a task group. */
export type RowContent = 'nothing' | 'thread' | 'threads' | 'counter' | Grouping;

/** Stays valid while the trace grows. Newer lanes then have no rows, and the last row of a group also shows its newer rows. */
export interface RowLayout {
  readonly rows: readonly Row[];
  readonly contents: readonly RowContent[];
  /** By lane: the row with its label; for a hidden lane, the row of the nearest visible ancestor; −1 if there is none. */
  readonly rowOfLane: Int32Array;
  /** By hidden lane: the keys of the collapsed rows above it, outermost first. */
  readonly hiddenBy: ReadonlyMap<LaneIndex, readonly number[]>;
}
