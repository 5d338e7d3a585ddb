// The parts of a tile for the section "Threads". Times are offsets from the origin of the tile.

export interface Interval {
  readonly from: number;
  readonly to: number;
}

/** Intervals in order of time that don't overlap. */
export interface ShareColumns {
  readonly from: Float32Array;
  readonly to: Float32Array;
  /** The fraction of the interval in which code ran. */
  readonly share: Float32Array;
}

export interface BusyColumns extends ShareColumns {
  /** The longest slice in the interval, which a click selects. */
  readonly slice: Uint32Array;
}

/** The intervals in which a thread has waited for a CPU or was blocked in a call. Each share includes the one before it. */
export interface StateColumns extends Omit<ShareColumns, 'share'> {
  readonly running: Float32Array;
  readonly blocked: Float32Array;
  readonly offCpu: Float32Array;
  readonly cpuWait: Float32Array;
}

export interface SliceLabel extends Interval {
  /** Alternatives, longest first. */
  readonly texts: readonly string[];
  readonly isUserCode: boolean;
}

/** The strip of a thread, or of a band. The full height of a band is the largest number of its threads that existed at once. */
export interface ThreadStrip {
  readonly row: number;
  readonly hue: number;
  /** The times in which a thread of the row existed. */
  readonly lives: readonly Interval[];
  readonly busy: BusyColumns;
  /** The part of `busy` in which user code was on the stack. */
  readonly user: BusyColumns;
  /** At level `watch`: the share of the time outside of `busy` in which calls without records ran. */
  readonly unrecorded: ShareColumns;
  readonly states: StateColumns;
  readonly labels: readonly SliceLabel[];
}

/** Lines between strips. Times are not clamped, because that would change the slope. */
export interface ThreadLines {
  readonly from: Float64Array;
  /** Never less than `from`. */
  readonly to: Float64Array;
  /** −1 if that end is unknown. It then has the time of the other end. */
  readonly fromRow: Int32Array;
  readonly toRow: Int32Array;
}

/**
 * The messages that are in flight at some time of the window, slowest first. If there are too many, a line is the slowest of `count`
 * messages between the same rows at about the same time.
 */
export interface MessageLines extends ThreadLines {
  /** The sender's hue. */
  readonly hue: Uint8Array;
  readonly count: Uint32Array;
  readonly message: Uint32Array;
  /** Of the first lines. */
  readonly labels: readonly string[];
  /** In the swim-lanes, by line: the texts at its two ends, and whether it is a response that reports an error of its server. */
  readonly captions?: readonly { readonly send: string; readonly receive: string; readonly isFailure?: true }[];
  /** Number of messages without a line, because there are more pairs of rows than lines. */
  readonly omitted: number;
}

export type ArrowLines = ThreadLines & Pick<MessageLines, 'hue' | 'captions'>;
