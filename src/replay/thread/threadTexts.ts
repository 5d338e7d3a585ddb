// Converts the ids of strings and sites in the records of one thread to the strings and sources of the trace.

import { TraceFormatError } from '../../model/errors.ts';
import type { Site } from '../../model/facts/sites.ts';
import type { TraceTexts } from '../assemble/traceTexts.ts';

export class ThreadTexts {
  readonly #texts: TraceTexts;
  readonly #recorded: number[] = [0];
  readonly #sites: number[] = [0];
  /** Ids of the next string and the next site. After a gap, records may repeat definitions, so these can be ids that are already known. */
  #nextString = 1;
  #nextSite = 1;

  constructor(texts: TraceTexts) {
    this.#texts = texts;
  }

  addRecorded(text: string): void {
    this.#recorded[this.#nextString++] = this.#texts.intern(text);
  }

  /**
   * After a checkpoint: continues after the first `strings` strings and `sites` sites, even if more are known.
   * @throws TraceFormatError if definitions are missing
   */
  resumeFrom(strings: number, sites: number): void {
    const isKnown = strings < this.#recorded.length && sites < this.#sites.length;
    if (!isKnown) {
      const expected = `${this.#recorded.length - 1} strings and ${this.#sites.length - 1} sites`;
      throw new TraceFormatError('TRACE_DAMAGED', `a checkpoint: expected at most ${expected}, found ${strings} and ${sites}`);
    }
    this.#nextString = strings + 1;
    this.#nextSite = sites + 1;
  }

  /** Returns the text of a string record; empty if the id is unknown. */
  recorded(id: number): string {
    return this.#texts.strings[this.#recorded[id] ?? 0];
  }

  addFile(path: string, sites: readonly Site[]): void {
    const firstSite = this.#nextSite;
    this.#nextSite += sites.length;
    if (firstSite < this.#sites.length) return;
    const firstSource = this.#texts.addFile(path, sites);
    for (let at = 0; at < sites.length; at++) this.#sites.push(firstSource + at);
  }

  /** 0 if the id is unknown. */
  sourceOf(site: number): number {
    return this.#sites[site] ?? 0;
  }
}
