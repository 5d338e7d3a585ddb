// The gaps in the records of one thread: their reasons, times and numbers of missing records.

import type { ThreadGap } from '../../model/trace/trace.ts';
import { type GapReason, gapReasons } from '../../model/vocabulary.ts';
import type { Checkpoint } from '../../model/wire/records.ts';

interface GapDescription {
  /** A phrase that follows a number of records. */
  readonly text: string;
  /** What the records count as; null if they are in the file. */
  readonly countsAs: 'dropped' | 'lost' | null;
  /** Set if the user has asked for this very gap. */
  readonly isChosen?: true;
}

export const gapDescriptions: Readonly<Record<GapReason, GapDescription>> = {
  expired: { text: 'dropped to keep the recording within its time or size limit', countsAs: 'dropped' },
  paused: { text: 'dropped because recording was paused', countsAs: 'dropped', isChosen: true },
  rate: { text: 'dropped because the rate limit was exceeded', countsAs: 'dropped' },
  lost: { text: 'lost because writing them failed', countsAs: 'lost' },
  notLoaded: { text: 'not loaded', countsAs: null, isChosen: true },
  diskFull: { text: 'lost because the disk had too little free space', countsAs: 'lost' },
  noNewFile: {
    text: 'dropped because the file of the thread was full, and no new one could be created (no free descriptors, or no access after setuid)',
    countsAs: 'dropped',
  },
  stackOverflow: { text: 'lost because of an exception in the tracer, usually a stack overflow of the program', countsAs: 'lost' },
};

/** Summary of all gaps with the same reason. */
export interface GapSummary {
  readonly reason: GapReason;
  gaps: number;
  records: number;
  /** Start of the first gap; `toNs` is the end of the last one. */
  readonly fromNs: number;
  toNs: number;
}

/** A gap that has ended. */
export interface Gap {
  readonly reason: GapReason;
  readonly records: number;
}

export class ThreadGaps {
  readonly byReason: Map<GapReason, GapSummary> = new Map();
  /** Number of records that the thread could not write. */
  lost = 0;
  /** The gap that has not ended yet; null if the thread is recording. */
  open: { readonly reason: GapReason; readonly fromNs: number } | null = null;
  /** Number of records that the thread had created at the last checkpoint, including missing ones. */
  #position = 0;
  readonly #unexplained: GapReason;
  readonly #ended: ThreadGap[] = [];

  /** @param unexplained - the reason for missing records if the thread has not recorded one */
  constructor(unexplained: GapReason) {
    this.#unexplained = unexplained;
  }

  get hasAny(): boolean {
    return this.byReason.size > 0 || this.open !== null;
  }

  /** See `Thread.gaps`. */
  get list(): readonly ThreadGap[] {
    return this.#ended.concat(this.open === null ? [] : { ...this.open, toNs: Infinity });
  }

  /** Number of records that were dropped on purpose. */
  get dropped(): number {
    let records = 0;
    for (const of of this.byReason.values()) if (gapDescriptions[of.reason].countsAs === 'dropped') records += of.records;
    return records;
  }

  openGap(timeNs: number, reason: number): void {
    this.open = { reason: gapReasons[reason] ?? 'paused', fromNs: timeNs };
  }

  /**
   * Ends the open gap at a checkpoint.
   * @param read - number of records read since the previous checkpoint (inclusive), or since the start
   * @param lastNs - time of the last record before the checkpoint
   * @returns the gap before the checkpoint; null if no records are missing
   */
  closeGap(timeNs: number, checkpoint: Checkpoint, read: number, lastNs: number): Gap | null {
    const records = checkpoint.records - this.#position - read;
    this.#position = checkpoint.records;
    const lost = Math.max(0, checkpoint.lost - this.lost);
    this.lost += lost;
    const reason = this.open?.reason ?? (lost >= records ? 'lost' : this.#unexplained);
    const fromNs = this.open?.fromNs ?? lastNs;
    this.open = null;
    if (records <= 0) return null;
    this.#ended.push({ reason, fromNs, toNs: timeNs });
    const known = this.byReason.get(reason);
    if (known === undefined) this.byReason.set(reason, { reason, gaps: 1, records, fromNs, toNs: timeNs });
    else {
      // A thread reports a long loss in several parts.
      if (fromNs > known.toNs) known.gaps++;
      known.records += records;
      known.toNs = timeNs;
    }
    return { reason, records };
  }
}
