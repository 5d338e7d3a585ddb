// Limits the rows that records may create, because a row of two bytes can cost a reader as much as one of a hundred.

import { TraceFormatError } from '../../model/errors.ts';
import type { Frame } from '../../model/stored/segment.ts';

/** About the bytes of memory that a reader needs for one row, or their equivalent in time. `npm run soak -- dense` checks the costs. */
const rowCosts = {
  events: 26,
  slices: 30,
  waits: 45,
  /** They need 20 to 56. But a promise can be one byte of a real trace, and released versions have read all of those. */
  promises: 36,
  tasks: 85,
  /** Of `--variables`, with their frames and the indexes of the analysis. */
  values: 110,
  /** In addition to their tasks. Each is a node of the wait-for graph. */
  unfinishedCalls: 100,
  /** In addition, if they are on a stack, or were when their thread ended. Real programs leave few there. */
  runningTasks: 400,
  /** Timers, handles and requests, in addition to their tasks. */
  resources: 130,
  /** Such as `Promise.all`, in addition to their promises. */
  combinators: 180,
  /** Rows that are looked up or matched: strings, messages, shared buffers, and sleeps in `Atomics` that have not ended. */
  entries: 180,
  /** In addition to their endpoints. Each gets a connection, and the name of its peer. */
  sockets: 540,
  /** Rows that replay keeps as objects, such as sites, spans and endpoints. */
  objects: 540,
  /** In addition to their own rows: requests for locks, obstacles, stalls and gaps, for which the rules keep objects. */
  analyzed: 540,
  /** That annotations mention, once for each thread. */
  nodes: 1100,
  /** Rows that can get their own lane or finding, with its texts: functions, processes without records, errors and tests. */
  subjects: 2900,
} as const;

type RowKind = keyof typeof rowCosts;
const rowKinds = Object.keys(rowCosts) as readonly RowKind[];

/** Each has several lanes, and its own state during replay. */
const threadCost = 14_500;

/** These keep a malicious file from filling the memory. Further bytes count more, so that long runs of unusual programs stay readable. */
export const rowLimits: Readonly<Record<'boundedBytes' | 'base' | 'perFurtherByte', number>> = {
  /** Up to this size, all traces have the same budget. */
  boundedBytes: 10e6,
  base: 400e6,
  perFurtherByte: 150,
};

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
  /** Readers keep the state of a thread even if they read none of its records, so known threads count from the start. */
  prepaidThreads: number;

  /** @param segments - none if they are not known yet */
  constructor(segments: readonly { readonly frames: readonly Pick<Frame, 'payloadBytes'>[] }[] = []) {
    this.totalBytes = segments.flatMap(({ frames }) => frames).reduce((sum, { payloadBytes = 0 }) => sum + payloadBytes, 0);
    this.prepaidThreads = Math.min(segments.length, Math.floor(rowLimits.base / 2 / threadCost));
    this.spent = this.prepaidThreads * threadCost;
  }

  /** Counts a thread whose header was read. */
  addThread(): void {
    if (this.prepaidThreads > 0) this.prepaidThreads--;
    else this.spent += threadCost;
  }

  /** From 0 to 1, and a little more after the last records. */
  get spentShare(): number {
    const { boundedBytes, base, perFurtherByte } = rowLimits;
    return this.spent / (base + perFurtherByte * (Math.max(boundedBytes, this.bytes, this.totalBytes) - boundedBytes));
  }

  /** @throws TraceFormatError with the message {@link tooManyRows} if nothing is left */
  check(): void {
    if (this.spentShare > 1) throw new TraceFormatError('TRACE_DAMAGED', tooManyRows);
  }

  /** For a replay that may be repeated. */
  copy(): RowBudget {
    return Object.assign(new RowBudget(), this);
  }
}
