// What a view can ask about many items at once: the summaries of a lane and of an area, and statistics.

import { type Check, isIndex, isNumber, listOf, nullOr, shape } from '../model/checks.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { RangeStory } from './runStory.ts';
import type { Phrase, Selection } from './selection.ts';

/** A time range on some rows of the timeline. */
export interface Area {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /** The keys of the rows; null for all rows. */
  readonly rows: readonly number[] | null;
}

export const isArea: Check<Area> = shape({ fromNs: isNumber, toNs: isNumber, rows: nullOr(listOf(isIndex)) });

/** The longest of many times, longest first. */
export interface Ranking {
  readonly title: string;
  readonly aside: string;
  readonly state: 'running' | 'waiting';
  readonly entries: readonly {
    readonly label: readonly Phrase[];
    /** A second line; may be empty. */
    readonly note: readonly Phrase[];
    readonly ns: Nanoseconds;
    readonly hue: number;
  }[];
  /** The sum of the times that are not listed; 0 if they are not parts of a total. */
  readonly restNs: Nanoseconds;
}

/** An important number, formatted. */
export interface Figure {
  readonly name: string;
  readonly value: string;
}

interface Sums {
  /** What the numbers don't include; null if they are complete. */
  readonly caveat: string | null;
}

export interface LaneSummary extends Sums {
  readonly figures: readonly Figure[];
  /** What the durations are of. */
  readonly title: string;
  readonly durations: Distribution;
  /** Finds exactly the items of a bucket when its limits are appended. */
  readonly query: string;
  readonly hue: number;
  readonly rankings: readonly Ranking[];
}

export interface AreaSummary extends Sums {
  /** Names the threads and functions; null for all. */
  readonly scope: string | null;
  readonly running: Ranking;
  readonly waiting: Ranking;
  readonly story: RangeStory;
}

export interface Statistics extends Sums {
  /** Those that ran longest. `runningNs` is self time. */
  readonly functions: readonly {
    readonly name: Phrase;
    readonly calls: number;
    readonly runningNs: Nanoseconds;
    readonly waitingNs: Nanoseconds;
  }[];
  /** Includes the functions that are not listed. */
  readonly functionCount: number;
  readonly messageLatency: Distribution;
  readonly eventLoopDelay: Distribution;
  /** `bytes` is the sum of the known sizes; −1 if none is known. */
  readonly transports: readonly { readonly name: Phrase; readonly messages: number; readonly bytes: number; readonly unmatched: number }[];
}

/** The durations from `fromNs` up to, but not including, `toNs`. */
export interface Bucket {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly count: number;
  /** Null if the bucket is empty. */
  readonly longest: Selection | null;
}

export interface Distribution {
  readonly count: number;
  /** Adjacent, with round limits on a logarithmic scale. */
  readonly buckets: readonly Bucket[];
  readonly medianNs: Nanoseconds;
  readonly p99Ns: Nanoseconds;
  readonly maxNs: Nanoseconds;
}

/** Of fewer values, the 99th percentile is only another name for the largest. */
export const minCountForP99 = 100;
