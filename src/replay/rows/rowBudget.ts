// Limits the rows that records may create, because a row of two bytes can cost a reader as much as one of a hundred.

import { TraceFormatError } from '../../model/errors.ts';
import type { Frame } from '../../model/stored/segment.ts';

/**
 * The time and memory that readers need for one row, in bytes of a trace of nothing but the shortest calls. Calls, awaits, callbacks and
 * messages cost no more than the bytes that the tracer writes for them. `npm run soak -- dense` checks the costs.
 */
const rowCosts = {
  /** Rows of columns that are only read in order: events and promises. */
  points: 1,
  /** Rows of columns that are also indexed and drawn: tasks, slices and waits. */
  intervals: 2,
  /** Rows that are looked up or matched: strings and messages. */
  entries: 5,
  /** Rows that replay keeps as objects, such as sites, spans and endpoints. */
  objects: 15,
  /** Rows that can get their own lane or finding, with its texts: functions, processes without records, errors and tests. */
  subjects: 80,
  /** Each has several lanes, and its own state during replay. */
  threads: 400,
} as const;

type RowKind = keyof typeof rowCosts;
const rowKinds = Object.keys(rowCosts) as readonly RowKind[];

/** Up to this size, all traces have the same budget. See docs/decisions/0017-private-and-untrusted-traces.md. */
const boundedBytes = 10e6;
const baseBudget = 1.1 * boundedBytes;
/** Generous, so that long runs of unusual programs stay readable. */
const budgetPerFurtherByte = 4;

/** The damage of a thread whose records were not all read because the budget was spent. */
export const tooManyRows = 'too many rows for the size of the trace';

export function costOfRows(counts: Readonly<Record<RowKind, number>>): number {
  return rowKinds.reduce((sum, kind) => sum + rowCosts[kind] * counts[kind], 0);
}

/** Shared by the threads of a run. */
export class RowBudget {
  /** Of all frames so far. */
  bytes = 0;
  spent = 0;
  /** Of all frames of a finished trace. Its densest part may be the first. */
  readonly totalBytes: number;

  /** @param segments - none if they are not known yet */
  constructor(segments: readonly { readonly frames: readonly Pick<Frame, 'payloadBytes'>[] }[] = []) {
    this.totalBytes = segments.flatMap(({ frames }) => frames).reduce((sum, { payloadBytes = 0 }) => sum + payloadBytes, 0);
  }

  /** @throws TraceFormatError with the message {@link tooManyRows} if nothing is left */
  check(): void {
    const budget = baseBudget + budgetPerFurtherByte * (Math.max(boundedBytes, this.bytes, this.totalBytes) - boundedBytes);
    if (this.spent > budget) throw new TraceFormatError('TRACE_DAMAGED', tooManyRows);
  }

  /** For a replay that may be repeated. */
  copy(): RowBudget {
    return Object.assign(new RowBudget(), this);
  }
}
