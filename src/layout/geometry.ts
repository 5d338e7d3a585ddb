// Rows and tiles, the output of layout and the input of drawing. Horizontal units are trace time, vertical units are rows.

import type { LaneIndex, MessageIndex, SpanIndex, TaskIndex } from '../model/trace/indexes.ts';
import type { CssPixels, Nanoseconds } from '../model/units.ts';
import type { ArrowLines, MessageLines, ThreadLines, ThreadStrip } from './threads/threadGeometry.ts';
import type { TimeWindow } from './timeWindow.ts';

/** A row of the timeline. Concurrent calls of a function take several thin rows, its tracks, which share the label of the first. */
export interface Row {
  /** `thread`: the strip of a thread. `tasks`: the calls of one function. `group`: stands for the rows below it. */
  readonly kind: 'heading' | 'process' | 'thread' | 'group' | 'tasks' | 'cpu' | 'system' | 'activity';
  /** −1 for a heading, and for a row that stands for the rest of a list. */
  readonly lane: LaneIndex;
  /** Identifies the row with its tracks in `RowOptions`. See `rowKey`. */
  readonly key: number;
  /** Index of the track; 0 has the label. */
  readonly rowInGroup: number;
  /** Upper edge, from the top of the list. */
  readonly y: CssPixels;
  readonly height: CssPixels;
  /** The part of the row that slices fill, from its upper edge. */
  readonly barTop: CssPixels;
  readonly barHeight: CssPixels;
  /** Indentation level of the label: 0 for the outermost lanes. */
  readonly level: number;
  /** Text on the left, such as `fetchPage`. */
  readonly label: string;
  /** The second line of a thread's label, such as `main thread`. */
  readonly subtitle?: string;
  /** Dimmed text on the right, such as `×24` or `process · pid 4711`. */
  readonly facts: string;
  readonly collapsible: boolean;
  readonly collapsed: boolean;
  /** That of its thread, or `grayHue`. */
  readonly hue: number;
  /** The value at the upper edge of a counter row, as text. */
  readonly top?: string;
  /** Of a function: `crawler.ts:32`. */
  readonly location?: string;
  /** Text in place of slices, such as the names of the folded rows. */
  readonly note?: string;
  /** Whether a strong line separates it from the row above. */
  readonly startsBlock?: boolean;
  /** Whether a heading explains the strengths of the colors below it. `unsampled`: for threads whose CPU time was not measured. */
  readonly legend?: 'threads' | 'unsampled' | 'functions';
  /** How a row with many concurrent calls shows them. The user can switch. */
  readonly crowded?: 'chart' | 'tracks';
  /** The task, if the row shows exactly one; −1 otherwise. */
  readonly task: TaskIndex;
  /** Set if the row was chosen for this one call or activity. */
  readonly item?: RowItem;
  /** On the row of a send: what a click selects in place of `item`. */
  readonly message?: MessageIndex;
  /** In the swim-lanes: the `itemKey` of each call on the row. */
  readonly callKeys?: readonly number[];
  /** On the lane of a request or test: its status, such as `500`. A refusal, such as `404`, is no failure of the server. */
  readonly result?: { readonly text: string; readonly isFailure: boolean; readonly isRefusal: boolean };
  /** In a flow: the thread, service or library. */
  readonly where?: string;
  readonly caption?: RowCaption;
  /** From when its caller gave up until its work ended. */
  readonly gaveUp?: TimeWindow;
}

/** What matters about a request or test. `text` can be empty. */
export interface RowCaption {
  readonly text: string;
  readonly bar: TimeWindow;
  /** The part of the bar that the text is about. */
  readonly part?: TimeWindow;
  /** Set if it may have arrived from this time on, while its thread could not read it. */
  readonly unreadFromNs?: Nanoseconds;
  /** Thin lines: the time in a queue, the back-off before a retry, the rest of the flow, or the chunks of a response. */
  readonly lines?: readonly (TimeWindow & { readonly isDashed?: boolean })[];
  readonly isError?: boolean;
}

export type RowItem = { readonly kind: 'task'; readonly index: TaskIndex } | { readonly kind: 'span'; readonly index: SpanIndex };

/** A window of time and rows, and the resolution at which to lay it out. */
export interface TileRequest {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly firstRow: number;
  readonly endRow: number;
  /** Trace time per device-independent pixel. Narrower slices are merged. */
  readonly nsPerPixel: number;
}

export interface Bars {
  readonly from: Float32Array;
  readonly to: Float32Array;
  readonly row: Uint32Array;
  readonly hue: Uint8Array;
}

/**
 * Everything to draw in a window. Times are Float32 offsets from `originNs`, clamped to one window width on each side. Row
 * indexes refer to the whole row list. All arrays of a table have the same length. Rectangles are ordered by hue, then row,
 * so that the drawing color changes rarely.
 */
export interface Tile {
  readonly request: TileRequest;
  readonly originNs: Nanoseconds;
  readonly slices: Bars & {
    /** Index into the trace's slices. */
    readonly slice: Uint32Array;
  };
  /**
   * Merged slices, each narrower than a pixel. `busy`, 1–255, is the fraction of [from, to) in which something ran. Strips are
   * about a pixel wide and aligned to trace time, so that panning doesn't change them.
   */
  readonly strips: Bars & {
    readonly busy: Uint8Array;
    /** The longest slice in the strip, which a click selects. */
    readonly slice: Uint32Array;
    readonly count: Uint32Array;
  };
  /**
   * `ready` 0: blocked; 1: ready but not running, drawn hatched. Waits narrower than a pixel are merged, as
   * ready if they were ready for most of the time; `wait` is the longest of them.
   */
  readonly waits: Bars & {
    readonly ready: Uint8Array;
    /** Index into the trace's waits. */
    readonly wait: Uint32Array;
  };
  /**
   * Garbage collection, stalls, measures and gaps, drawn over the row of their thread. Garbage collection also appears on the system
   * row of its process, so the same span can occur twice.
   */
  readonly spans: {
    readonly from: Float32Array;
    readonly to: Float32Array;
    readonly row: Uint32Array;
    readonly kind: Uint8Array;
    /** Code in activityOutcomes. */
    readonly outcome: Uint8Array;
    readonly span: Uint32Array;
    readonly name: Uint32Array;
  };
  readonly threads: readonly ThreadStrip[];
  readonly messages: MessageLines;
  /** From the creation of a thread to its start, and from its end to its creator. */
  readonly lifeLines: ThreadLines;
  readonly marks: {
    readonly at: Float32Array;
    readonly row: Uint32Array;
    /** Code in markKinds. */
    readonly kind: Uint8Array;
    readonly count: Uint32Array;
    /** Index into the trace's events; for several marks in one pixel, the last if its name is shown, else the first. */
    readonly event: Uint32Array;
    /** Index into `names`. Empty unless the program has named the mark, and there is room to show it. */
    readonly name: Uint32Array;
  };
  /**
   * Counters as areas, in units of the row's height from its lower edge. In [from, to), layer 0 fills the row from 0 to `mean`, and
   * higher layers from `base` to `mean`. `high` is the maximum in that time. Ordered by row, then time, then layer.
   */
  readonly counters: {
    readonly from: Float32Array;
    readonly to: Float32Array;
    readonly row: Uint32Array;
    readonly lane: Uint32Array;
    readonly layer: Uint8Array;
    readonly base: Float32Array;
    readonly mean: Float32Array;
    readonly high: Float32Array;
  };
  /** The parts of `slices` in which a task that they called was running. */
  readonly calls: Bars;
  /** Where tasks were rejected. Each pixel of a function with a rejection has at least one. */
  readonly failures: { readonly at: Float32Array; readonly row: Uint32Array; readonly task: Uint32Array };
  readonly waitLabels?: readonly WaitLabel[];
  /** In the swim-lanes: how long a call has run without a break. */
  readonly runLabels?: readonly WaitLabel[];
  /** In the swim-lanes: from a call to one whose wait it has ended. */
  readonly wakeUps?: ArrowLines;
  readonly charts: readonly ConcurrencyChart[];
  /** A tile for each pinned row, wherever it is in the list. */
  readonly pinned?: readonly Tile[];
  /** Where the matches of the filter are; absent without a filter. A live trace has been searched only up to `untilNs`. */
  readonly matches?: { readonly from: Float32Array; readonly to: Float32Array; readonly row: Uint32Array; readonly untilNs: Nanoseconds };
  /** Those of `messages` that match the filter. */
  readonly matchingMessages?: Uint32Array;
  readonly names: readonly string[];
}

export interface WaitLabel {
  readonly from: number;
  readonly to: number;
  readonly row: number;
  readonly hue: number;
  /** Alternatives, longest first. */
  readonly texts: readonly string[];
}

/** The number of waiting calls of a function, or of open activities, over time. */
export interface ConcurrencyChart {
  readonly row: number;
  readonly hue: number;
  /** The highest count in the whole trace, and a text that says so. */
  readonly peak: number;
  readonly label: string;
  /** Each count lasts until the next starts, and the last is 0. It is the maximum within a pixel. */
  readonly from: Float32Array;
  readonly count: Uint32Array;
}
