// A trace that views show: its index, and what is computed from it on the first request. All its views share them.

import type { ClockIndex } from '../analysis/clocks.ts';
import { indexClocks } from '../analysis/clocks.ts';
import { TraceIndex } from '../layout/traceIndex.ts';
import type { Trace } from '../model/trace.ts';
import type { Statistics } from '../protocol/timelineSource.ts';
import type { Findings } from './findings.ts';
import { createFindings } from './findings.ts';
import type { TraceOrigin } from './overview.ts';
import { createStory, type Story } from './run/createStory.ts';
import { Search } from './search/search.ts';
import { statisticsOf } from './statistics/statisticsOf.ts';

interface Analyses {
  findings?: Findings;
  story?: Story;
  clocks?: ClockIndex;
  statistics?: Statistics;
  search?: Search;
}

export class OpenTrace {
  readonly index: TraceIndex;
  readonly origin: TraceOrigin;
  readonly #analyses: Analyses;

  /** @param earlier - an earlier snapshot of the same trace, which can't be used afterwards */
  constructor(trace: Trace, origin: TraceOrigin, earlier?: OpenTrace) {
    this.index = new TraceIndex(trace, earlier?.index);
    this.origin = origin;
    // Analyses read all rows, as matching messages does. They are repeated only as often as that.
    this.#analyses = earlier?.index.trace.messages === trace.messages ? earlier.#analyses : {};
  }

  get findings(): Findings {
    this.#analyses.findings ??= createFindings(this.index.trace);
    return this.#analyses.findings;
  }

  get story(): Story {
    this.#analyses.story ??= createStory(this.index, this.findings.list());
    return this.#analyses.story;
  }

  get clocks(): ClockIndex {
    this.#analyses.clocks ??= indexClocks(this.index.trace);
    return { ...this.#analyses.clocks, trace: this.index.trace };
  }

  get statistics(): Statistics {
    this.#analyses.statistics ??= statisticsOf(this.index);
    return this.#analyses.statistics;
  }

  /** Keeps the result of the last query. */
  search(query: string): Search {
    if (this.#analyses.search?.text !== query) this.#analyses.search = new Search(this.index, query);
    return this.#analyses.search;
  }
}
