// The timeline source of one view of a recorded run. Changes to the whole trace when it is loaded, and to other excerpts of a long run.

import { defaultRowOptions } from '../layout/rows.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { TimelineSource } from '../protocol/timelineSource.ts';
import { bookmarkRows, findRows } from './bookmarks.ts';
import { createTimelineSource } from './createTimelineSource.ts';
import type { OpenTrace } from './openTrace.ts';
import { earlyStoryOf } from './run/earlyStory.ts';
import type { AnalysisPart, TraceAnalysis } from './traceAnalysis.ts';

/** Resolves after pending work, such as requests, has run. */
export type Pause = () => Promise<void>;

export interface LoadedTrace {
  /** The first part, until the whole trace is loaded. */
  trace: OpenTrace;
  /** Resolves when the whole trace is loaded; null if it is. */
  complete: Promise<void> | null;
  /** Number of views that show it. Without one, loading stops. */
  views: number;
}

/** @param load - loads the excerpt for one of the ranges */
export function createRunSource(ranges: readonly TimeRange[], load: (part: number) => LoadedTrace, pause: Pause): TimelineSource {
  let rowOptions = defaultRowOptions;
  let shown = show(ranges.length - 1);
  const source = createTimelineSource(() => shown.loaded.trace, { analyze, known: () => shown.loaded.trace.analysis.findings });

  function show(part: number): { readonly part: number; readonly loaded: LoadedTrace; readonly complete: Promise<boolean> } {
    const loaded = load(part);
    loaded.views++;
    // The view may change to another excerpt meanwhile.
    const complete = loaded.complete?.then(() => shown.loaded === loaded || shown.complete) ?? Promise.resolve(false);
    // Callers of `whenComplete` receive an error. Without a caller, it must not become an unhandled rejection.
    complete.catch(() => undefined);
    return { part, loaded, complete };
  }

  /** Waits for the whole trace, which findings need. A trace that was loaded with pauses is analyzed with pauses, so that tiles don't wait. */
  async function analyze(part: AnalysisPart): Promise<TraceAnalysis> {
    while ((await shown.complete) && shown.loaded.trace.analysis.advance(part)) await pause();
    return shown.loaded.trace.analysis;
  }

  return {
    ...source,
    whenComplete: () => shown.complete,
    async earlyStory() {
      if (!(await shown.complete)) return null;
      const { findings } = await analyze('findings');
      return earlyStoryOf(shown.loaded.trace.index.trace, findings.list());
    },
    async load(atNs) {
      const part = ranges.findIndex(({ toNs }) => atNs < toNs);
      if (part === shown.part) return null;
      const before = shown.loaded;
      before.views--;
      shown = show(part);
      rowOptions = findRows(shown.loaded.trace.index.trace, bookmarkRows(before.trace.index.trace, rowOptions));
      return rowOptions;
    },
    rows(options) {
      rowOptions = options;
      return source.rows(options);
    },
    async findBookmark(bookmark) {
      await shown.complete;
      return source.findBookmark(bookmark);
    },
  };
}
