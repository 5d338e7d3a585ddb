// A trace that views show: its index, and what is computed from it on the first request. All its views share them.

import type { ClockIndex } from '../analysis/clocks/clocks.ts';
import { indexClocks } from '../analysis/clocks/clocks.ts';
import { TraceIndex } from '../layout/traceIndex.ts';
import type { Invariant } from '../model/trace/nodes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { compactTrace } from '../replay/rows/compactTrace.ts';
import type { TraceOrigin } from './overview.ts';
import { storyInputOf } from './run/createStory.ts';
import { Search } from './search/search.ts';
import { allTime, type LaneTimes, laneTimes } from './statistics/laneTimes.ts';
import { TraceAnalysis } from './traceAnalysis.ts';

interface Analyses {
  analysis?: TraceAnalysis;
  searches?: readonly Search[];
}

let invariantsOf: (trace: Trace) => readonly Invariant[] = () => [];

/** For all traces that this thread opens afterwards. */
export function setInvariants(choose: typeof invariantsOf): void {
  invariantsOf = choose;
}

export class OpenTrace {
  readonly index: TraceIndex;
  readonly origin: TraceOrigin;
  readonly #analyses: Analyses;
  #laneTimes: LaneTimes | undefined;

  /** @param earlier - an earlier snapshot of the same trace, which can't be used afterwards */
  constructor(trace: Trace, origin: TraceOrigin, earlier?: OpenTrace) {
    const invariants = invariantsOf(trace);
    this.index = new TraceIndex(invariants.length === 0 ? trace : Object.assign(trace, { invariants }), earlier?.index);
    this.origin = origin;
    // Analyses read all rows, as matching messages does. They are repeated only as often as that.
    this.#analyses = earlier?.index.trace.messages === trace.messages ? earlier.#analyses : {};
  }

  /** Of a growing trace, the first use takes O(rows): it copies them, because later records complete them in place. */
  get analysis(): TraceAnalysis {
    const { index, origin } = this;
    this.#analyses.analysis ??= new TraceAnalysis({
      ...storyInputOf(index),
      trace: origin.isGrowing ? compactTrace(index.trace) : index.trace,
    });
    return this.#analyses.analysis;
  }

  get clocks(): ClockIndex {
    return indexClocks(this.index.trace);
  }

  get laneTimes(): LaneTimes {
    this.#laneTimes ??= laneTimes(this.index, allTime);
    return this.#laneTimes;
  }

  /** Keeps the last two results: that of the filter, and that of the query being typed. */
  search(query: string): Search {
    const { searches = [] } = this.#analyses;
    const search = searches.find(({ text }) => text === query) ?? new Search(this.index, query);
    this.#analyses.searches = [search, ...searches.filter((other) => other !== search)].slice(0, 2);
    return search;
  }
}
