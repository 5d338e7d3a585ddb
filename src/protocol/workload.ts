// The sums that explain a server, a pool or a pipeline of streams. The timeline and `check` show the same tables.

import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../model/units.ts';

export interface Workload {
  /** One to three sentences with the largest shares. */
  readonly summary: string;
  readonly tables: readonly ShareTable[];
}

export interface ShareTable {
  readonly kind: 'requests' | 'threads' | 'stages';
  readonly title: string;
  /** The time that the shares refer to: `8.1 s, the sum of 201 requests`. */
  readonly total: string;
  readonly rows: readonly ShareRow[];
  /** Sentences about what the rows leave out; empty if there are none. */
  readonly note: string;
}

export interface ShareRow {
  readonly label: string;
  readonly place: SourceLocation | null;
  readonly ns: Nanoseconds;
  /** From 0 to 1. For a thread or a stage, how busy it was. */
  readonly share: number;
  /** Only of a stage: the share of the time in which the next one held it up. */
  readonly heldShare?: number;
  readonly isLowerBound?: true;
  /** False for a wait. */
  readonly isBusy: boolean;
  readonly thread: ThreadIndex;
  /** Its longest occurrence. */
  readonly select: { readonly kind: 'slice' | 'wait' | 'event' | 'span'; readonly index: number } | null;
}
