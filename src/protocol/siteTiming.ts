// The times of an async function or of an await, as shown in its source code.

import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../model/units.ts';

export interface SiteTiming {
  readonly kind: 'function' | 'await';
  /** Of the function. */
  readonly name: string;
  readonly location: SourceLocation;
  /** Number of calls or waits that have ended. Only these count for the percentiles, which are null without any. */
  readonly ended: number;
  readonly pending: number;
  /** Self time of a call; null for an await. */
  readonly running: Percentiles | null;
  readonly waiting: Percentiles | null;
  /** The sum of the waits that have ended. */
  readonly waitedNs: Nanoseconds;
  /** Set for the awaits at which the run has waited longest, apart from those that only wait for another recorded function. */
  readonly isSlowest?: true;
}

export interface Percentiles {
  readonly medianNs: Nanoseconds;
  readonly p99Ns: Nanoseconds;
  readonly maxNs: Nanoseconds;
}
