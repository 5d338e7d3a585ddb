// The strings and source sites of one thread, by the ids that its records use.

import { TraceFormatError } from '../model/errors.ts';
import type { Site } from '../model/wire/records.ts';
import { asyncFunctionSite, asyncGeneratorSite } from './codes.ts';

export class ThreadTexts {
  /** Unique texts. Index 0 is the empty string. */
  readonly texts: string[] = [''];
  readonly files: { readonly path: string; readonly firstSite: number; readonly sites: readonly Site[] }[] = [];
  /** Site 0 is "none". */
  readonly #sites: (Site | null)[] = [null];
  readonly #ids = new Map<string, number>([['', 0]]);
  /** Maps the ids of string records to indexes in {@link texts}. */
  readonly #recorded: number[] = [0];
  /** The results of {@link functionOf}, up to the last site that it was called for. */
  readonly #functionOf: number[] = [0];
  /** By name: the last function site in {@link #functionOf}. */
  readonly #lastFunction = new Map<string, number>();
  /** Ids of the next string and the next site. After a gap, records may repeat definitions, so these can be ids that are already known. */
  #nextString = 1;
  #nextSite = 1;

  intern(text: string): number {
    let id = this.#ids.get(text);
    if (id === undefined) {
      id = this.texts.push(text) - 1;
      this.#ids.set(text, id);
    }
    return id;
  }

  addRecorded(text: string): void {
    this.#recorded[this.#nextString++] = this.intern(text);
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
    return this.texts[this.#recorded[id] ?? 0];
  }

  addFile(path: string, sites: readonly Site[]): void {
    const firstSite = this.#nextSite;
    this.#nextSite += sites.length;
    if (firstSite < this.#sites.length) return;
    this.files.push({ path, firstSite, sites });
    for (const site of sites) this.#sites.push(site);
  }

  /**
   * Finds the function whose body contains `site`: the nearest function site before it with the same name. Returns 0 if there is none.
   * Amortized O(1).
   */
  functionOf(site: number): number {
    for (let at = this.#functionOf.length; at <= site && at < this.#sites.length; at++) {
      const { kind, name } = this.#sites[at]!;
      if (kind === asyncFunctionSite || kind === asyncGeneratorSite) this.#lastFunction.set(name, at);
      this.#functionOf.push(this.#lastFunction.get(name) ?? 0);
    }
    return this.#functionOf[site] ?? 0;
  }

  site(id: number): Site | null {
    return this.#sites[id] ?? null;
  }

  get siteCount(): number {
    return this.#sites.length;
  }
}
