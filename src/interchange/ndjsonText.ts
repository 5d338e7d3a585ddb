// Formats a trace's ids, names, locations and times as JSON. Caches strings and locations.

import type { EventIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { sequenceOfEvent, threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';

export class NdjsonText {
  readonly #trace: Trace;
  readonly #strings: string[] = [];
  readonly #sources: string[] = ['null'];
  readonly #lanes: readonly string[];

  constructor(trace: Trace) {
    this.#trace = trace;
    this.#lanes = trace.threads.map((thread) => `"l${thread.lane}"`);
  }

  string(index: number): string {
    this.#strings[index] ??= JSON.stringify(this.#trace.strings[index]);
    return this.#strings[index];
  }

  /** The texts that {@link string} has not returned yet, in JSON. */
  *unusedStrings(): Generator<string, void> {
    for (let index = 1; index < this.#trace.strings.length; index++) if (this.#strings[index] === undefined) yield this.string(index);
  }

  source(index: number): string {
    this.#sources[index] ??= this.#location(index);
    return this.#sources[index];
  }

  #location(index: number): string {
    const { file, line, column } = this.#trace.sources;
    return `{"file":${this.string(file[index])},"line":${line[index]},"column":${column[index]}}`;
  }

  /** Integer nanoseconds; null if unknown. */
  time(ns: number): string {
    return Number.isFinite(ns) ? String(Math.round(ns)) : 'null';
  }

  task(index: number): string {
    return index < 0 ? 'null' : `"t${index}"`;
  }

  threadLane(thread: ThreadIndex): string {
    return this.#lanes[thread];
  }

  laneOfEvent(event: EventIndex): string {
    return this.#lanes[threadOfEvent(this.#trace, event)];
  }

  sequence(event: EventIndex): number {
    return sequenceOfEvent(this.#trace, event);
  }

  /** `<thread lane id>:<sequence number in the thread>`. */
  event(event: EventIndex): string {
    if (event < 0) return 'null';
    const thread = threadOfEvent(this.#trace, event);
    return `${this.#lanes[thread].slice(0, -1)}:${sequenceOfEvent(this.#trace, event)}"`;
  }
}
