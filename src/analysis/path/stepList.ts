// Stores the steps of a critical path as columns, because a path can have millions of them.

import { PagedColumn } from '../../model/columns/pagedColumn.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type PathStep, rowKinds, stepKinds, type WaitChain } from './pathSteps.ts';

type NewStep = Omit<PathStep, 'location' | 'isGuess'> & { readonly source: SourceIndex };

/** Is filled from the end of the path, and read from its start. */
export class StepList implements Iterable<PathStep> {
  readonly #trace: Trace;
  readonly #what = new PagedColumn(Int8Array);
  readonly #thread = new PagedColumn(Uint16Array);
  readonly #source = new PagedColumn(Int32Array);
  /** −1 without a row. */
  readonly #rowKind = new PagedColumn(Int8Array);
  readonly #rowIndex = new PagedColumn(Int32Array);
  /** Index into {@link #names}. */
  readonly #name = new PagedColumn(Int32Array);
  /** Index into {@link #chains}, which has one entry for consecutive steps with the same chain. */
  readonly #chain = new PagedColumn(Int32Array);
  readonly #startNs = new PagedColumn(Float64Array);
  readonly #endNs = new PagedColumn(Float64Array);
  readonly #names: string[] = [];
  readonly #indexOfName = new Map<string, number>();
  readonly #chains: (WaitChain | null)[] = [];
  readonly #guesses = new Set<number>();
  readonly #locations = new Map<SourceIndex, SourceLocation | null>();

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  get length(): number {
    return this.#what.length;
  }

  prepend({ what, name, source, thread, startNs, endNs, row, chain }: NewStep): void {
    this.#what.push(stepKinds.indexOf(what));
    this.#thread.push(thread);
    this.#source.push(source);
    this.#rowKind.push(row === null ? -1 : rowKinds.indexOf(row.kind));
    this.#rowIndex.push(row?.index ?? -1);
    this.#name.push(entryOf(this.#indexOfName, name, () => this.#names.push(name) - 1));
    if (chain !== this.#chains.at(-1)) this.#chains.push(chain);
    this.#chain.push(this.#chains.length - 1);
    this.#startNs.push(startNs);
    this.#endNs.push(endNs);
  }

  /** Sets `isGuess` of the first step. */
  markGuess(): void {
    this.#guesses.add(this.length - 1);
  }

  /** From the start of the first step to the end of the last one. */
  get durationNs(): Nanoseconds {
    return this.length === 0 ? 0 : this.#endNs.at(0) - this.#startNs.at(this.length - 1);
  }

  *[Symbol.iterator](): Generator<PathStep> {
    for (let at = this.length - 1; at >= 0; at--) {
      const step = {
        what: stepKinds[this.#what.at(at)],
        name: this.#names[this.#name.at(at)],
        location: this.#locationOf(this.#source.at(at)),
        thread: this.#thread.at(at),
        startNs: this.#startNs.at(at),
        endNs: this.#endNs.at(at),
        row: this.#rowKind.at(at) < 0 ? null : { kind: rowKinds[this.#rowKind.at(at)], index: this.#rowIndex.at(at) },
        chain: this.#chains[this.#chain.at(at)],
      };
      yield this.#guesses.has(at) ? { ...step, isGuess: true } : step;
    }
  }

  #locationOf(source: SourceIndex): SourceLocation | null {
    return entryOf(this.#locations, source, () => sourceLocation(this.#trace, source));
  }
}
