// A span of one thread, such as a stall or a garbage collection, before the trace is assembled.

export interface ReplayedSpan {
  readonly kind: number;
  readonly startNs: number;
  endNs: number;
  readonly name: number;
  readonly task: number;
  /** For a stall: a task that had to wait; −1 if none is known. */
  delayed: number;
  /** For a stall: see `SpanTable.waitedNs`. */
  readonly waitedNs: number;
  readonly activity?: ReplayedActivity;
  /** Its index in the last snapshot. An object, so that copies of the span share it. */
  readonly row: { index: number | undefined };
}

export function createSpan(kind: number, startNs: number, endNs: number, name: number, task: number): ReplayedSpan {
  return { kind, startNs, endNs, name, task, delayed: -1, waitedNs: 0, row: { index: undefined } };
}

/** See the columns of `SpanTable`. */
export interface ReplayedActivity {
  /** Set for each snapshot. */
  lane: number;
  outcome: number;
  detail: number;
  status: number;
  source: number;
  traceId: number;
  /** Replaces the group of its kind. */
  group?: string;
}
