// The records that connect calls to requests and tests. Read them through `analysis/attribution/`, which adds what follows from them.

import type { ClaimKind } from '../kinds/claimKinds.ts';
import type { Nanoseconds } from '../units.ts';
import type { SpanIndex, TaskIndex, WaitIndex } from './indexes.ts';

/** Whether records show a link, or it is only the likeliest one. */
export type Basis = 'recorded' | 'presumed';

/**
 * The one rule for links without a record: what a thread does next is presumed to follow from what it did before, if at most this time
 * is between them. A call then belongs to the request that has just arrived, and a resumed function to the answer that was just read.
 */
export const presumedWithinNs: Nanoseconds = 5e6;

/** A record that connects a task to a request or a test. */
export interface Claim {
  readonly kind: ClaimKind;
  readonly task: TaskIndex;
  /** −1 for a call whose request has no records, because the server was under load. */
  readonly span: SpanIndex;
}

export interface RecordedOperation {
  readonly span: SpanIndex;
  /** The request, job, test or operation in which it has run; −1 if there is none, or that has no record. */
  readonly outer: SpanIndex;
  /** The task that has started it; −1 if its work is not followed, as at level `watch`. */
  readonly task: TaskIndex;
  /** If the client of its request has asked for it: the route of that request, as an index into the strings. Otherwise −1. */
  readonly route: number;
}

export interface Attribution {
  /** In the order of their records. */
  readonly operations: readonly RecordedOperation[];
  /** Those of one thread are in order of time. */
  readonly claims: readonly Claim[];
  /** By thread, then by the id under which observations refer to an activity. */
  readonly activities: readonly ReadonlyMap<number, SpanIndex>[];
  /**
   * By wait without a waker: the call that its task made right before it, and that has ended in the same turn of the event loop.
   * That the wait was for it is presumed.
   */
  readonly endedCalls: ReadonlyMap<WaitIndex, TaskIndex>;
  /** For each `Promise.all` without a probe, by the reaction of its last member: the reactions of the others. */
  readonly joins?: ReadonlyMap<TaskIndex, readonly TaskIndex[]>;
}
