// A span of one thread, such as a stall or a garbage collection, before the trace is assembled.

export interface ReplayedSpan {
  readonly kind: number;
  readonly startNs: number;
  readonly endNs: number;
  readonly name: number;
  readonly task: number;
  /** For a stall: a task that had to wait; −1 if none is known. */
  delayed: number;
  /** For a stall: see `SpanTable.waitedNs`. */
  readonly waitedNs: number;
  readonly activity?: ReplayedActivity;
}

/** See the columns of `SpanTable`. */
export interface ReplayedActivity {
  /** Set for each snapshot. */
  lane: number;
  outcome: number;
  detail: number;
  source: number;
}
