// The timeline source of one view of a recorded run. Changes to the whole trace when it is loaded, and to other excerpts of a long run.

import type { RowOptions } from '../layout/rows.ts';
import type { TraceIndex } from '../layout/traceIndex.ts';
import type { TimeRange } from '../model/excerpt.ts';
import type { RecordedRun } from '../model/recordedRun.ts';
import type { Lane } from '../model/trace.ts';
import { forwardSource } from '../protocol/forward.ts';
import type { TimelineSource } from '../protocol/timelineSource.ts';
import { createIndexedSource } from './createTimelineSource.ts';
import { remapRefs } from './live/remapRefs.ts';

export interface LoadedTrace {
  /** Of the first part, until the whole trace is loaded. */
  index: TraceIndex;
  /** Resolves when the whole trace is loaded; null if it is. */
  complete: Promise<unknown> | null;
  /** Number of views that show it. Without one, loading stops. */
  views: number;
}

const noRowOptions: RowOptions = { toggled: [], oneTaskPerRow: [], hideIdle: false };

/** Answers one view, from the part of a run that is loaded. */
export class RunView {
  readonly source: TimelineSource = {
    ...forwardSource((call) => call(this.#current)),
    whenComplete: () => this.#complete,
    load: async (atNs) => this.#showExcerpt(atNs),
    overview: async () => ({ ...(await this.#current.overview()), isPartial: this.#trace.complete !== null }),
    rows: async (options) => {
      const list = await this.#current.rows(options);
      this.#rows = { options, lanes: this.#trace.index.trace.lanes, generation: list.generation };
      return list;
    },
    findings: async () => {
      // Tasks that never settled are known only when the whole trace is loaded.
      await this.#complete;
      return this.#current.findings();
    },
  };

  readonly #run: RecordedRun;
  readonly #ranges: readonly TimeRange[];
  readonly #load: (part: number) => LoadedTrace;
  #part: number;
  #trace: LoadedTrace;
  #current: TimelineSource;
  #complete: Promise<RowOptions | null>;
  /** The last row list. */
  #rows: { readonly options: RowOptions; readonly lanes: readonly Lane[]; readonly generation: number };

  /** @param load - loads the excerpt for one of the ranges */
  constructor(run: RecordedRun, ranges: readonly TimeRange[], load: (part: number) => LoadedTrace) {
    this.#run = run;
    this.#ranges = ranges;
    this.#load = load;
    this.#part = ranges.length - 1;
    this.#trace = load(this.#part);
    this.#trace.views++;
    this.#rows = { options: noRowOptions, lanes: [], generation: 0 };
    this.#current = this.#createSource();
    this.#complete = this.#awaitComplete();
  }

  #createSource(): TimelineSource {
    const { index, complete } = this.#trace;
    return createIndexedSource(index, complete === null ? this.#run.damage : null, this.#rows.generation);
  }

  #awaitComplete(): Promise<RowOptions | null> {
    const loading = this.#trace;
    if (loading.complete === null) return Promise.resolve(null);
    const complete = loading.complete.then(() => {
      // The view may have changed to another excerpt meanwhile.
      if (this.#trace !== loading) return this.#complete;
      this.#current = this.#createSource();
      return this.#convertRowOptions();
    });
    // Callers of `whenComplete` receive an error. Without a caller, it must not become an unhandled rejection.
    complete.catch(() => undefined);
    return complete;
  }

  #convertRowOptions(): RowOptions {
    const { options, lanes } = this.#rows;
    const target = { lanes: this.#trace.index.trace.lanes, find: () => null };
    return remapRefs(lanes, target, { rowOptions: options, selections: [] }).rowOptions;
  }

  #showExcerpt(atNs: number): RowOptions | null {
    const part = this.#ranges.findIndex(({ toNs }) => atNs < toNs);
    if (part === this.#part) return null;
    this.#part = part;
    this.#trace.views--;
    this.#trace = this.#load(part);
    this.#trace.views++;
    this.#current = this.#createSource();
    this.#complete = this.#awaitComplete();
    return this.#convertRowOptions();
  }
}
