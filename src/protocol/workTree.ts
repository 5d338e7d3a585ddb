// The calls, commands and outgoing calls of a request or test, as the rows of a tree.

import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Selection } from './selection.ts';

export interface WorkTree {
  /** In preorder. */
  readonly rows: readonly WorkRow[];
  /** Sentences about what is not listed; empty if there are none. */
  readonly note: string;
}

export interface WorkRow {
  readonly select: Selection;
  readonly depth: number;
  readonly label: string;
  readonly source: SourceLocation | null;
  /** `failed, presumed`; empty if there are none. */
  readonly remarks: string;
  /** The formatted duration. */
  readonly time: string;
  /** Its start and end within the request or test, from 0 to 1. */
  readonly from: number;
  readonly to: number;
}
