// Stores the steps of a critical path as columns, because a path can have millions of them.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { PagedColumn } from '../../model/columns/pagedColumn.ts';
import { entryOf } from '../../model/entryOf.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { UnknownLoopEnd } from './loopEnds.ts';
import { type PathStep, rowKinds, stepKinds, type WaitChain } from './pathSteps.ts';

export type NewStep = Omit<PathStep, 'location' | 'isGuess' | 'unknownLoop'> & { readonly source: SourceIndex };

export type Label = Pick<PathStep, 'what' | 'name' | 'location'>;

/** Is filled from the end of the path, and read from its start. */
export class StepList implements Iterable<PathStep> {
  /** The number of the last steps that a search of `quickBlocks` finds too. */
  quickLength = 0;
  /** Whether a quick search ends before the start of the path. */
  isLong = false;
  readonly #trace: Trace;
  /** Index into {@link #labels}. */
  readonly #label = new PagedColumn(Int32Array);
  readonly #thread = new PagedColumn(Uint16Array);
  /** −1 without a row. */
  readonly #rowKind = new PagedColumn(Int8Array);
  readonly #rowIndex = new PagedColumn(Int32Array);
  /** Index into {@link #chains}, which has one entry for consecutive steps with the same chain. */
  readonly #chain = new PagedColumn(Int32Array);
  readonly #isAhead = new PagedColumn(Int8Array);
  readonly #startNs = new PagedColumn(Float64Array);
  readonly #endNs = new PagedColumn(Float64Array);
  readonly #labels: Label[] = [];
  /** By name, then by a number for the source and the kind of step. */
  readonly #indexOfLabel = new Map<string, Map<number, number>>();
  readonly #chains: (WaitChain | null)[] = [];
  readonly #guesses = new Set<number>();
  /** The latest first, and none within another. */
  readonly #unknownLoops: UnknownLoopEnd[] = [];
  readonly #locations = new Map<SourceIndex, SourceLocation | null>();

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  get length(): number {
    return this.#label.length;
  }

  prepend({ what, name, source, thread, startNs, endNs, row, chain, isAhead }: NewStep): void {
    this.#isAhead.push(isAhead ? 1 : 0);
    this.#label.push(this.#intern(what, name, source));
    this.#thread.push(thread);
    this.#rowKind.push(row === null ? -1 : rowKinds.indexOf(row.kind));
    this.#rowIndex.push(row?.index ?? -1);
    if (chain !== this.#chains.at(-1)) this.#chains.push(chain);
    this.#chain.push(this.#chains.length - 1);
    this.#startNs.push(startNs);
    this.#endNs.push(endNs);
  }

  /** Sets `isGuess` of the first step. */
  markGuess(): void {
    this.#guesses.add(this.length - 1);
  }

  /** Sets `unknownLoop` of the steps in the time of a loop. To be called before they are added. */
  markUnknownLoop(loop: UnknownLoopEnd): void {
    if (loop.endNs <= (this.#unknownLoops.at(-1)?.startNs ?? Infinity)) this.#unknownLoops.push(loop);
  }

  /** Of the loops on the path whose end is unknown, the one that has taken most time in all. */
  longestUnknownLoop(): { readonly location: SourceLocation | null; readonly ns: Nanoseconds } | undefined {
    const bySource = Map.groupBy(this.#unknownLoops, ({ source }) => source);
    const sums = Array.from(bySource, ([source, own]) => ({
      location: this.#locationOf(source),
      ns: sumOf(own, ({ startNs, endNs }) => endNs - startNs),
    }));
    return sums.sort((a, b) => b.ns - a.ns).at(0);
  }

  /** From the start of the first step to the end of the last one. */
  get durationNs(): Nanoseconds {
    return this.length === 0 ? 0 : this.#endNs.at(0) - this.#startNs.at(this.length - 1);
  }

  /** Steps with the same kind, name and source share one object. */
  labelAt(position: number): Label {
    return this.#labels[this.#label.at(this.length - 1 - position)];
  }

  durationAt(position: number): Nanoseconds {
    const at = this.length - 1 - position;
    return this.#endNs.at(at) - this.#startNs.at(at);
  }

  stepAt(position: number): PathStep {
    const at = this.length - 1 - position;
    const { what, name, location } = this.labelAt(position);
    const step = {
      what,
      name,
      location,
      thread: this.#thread.at(at),
      startNs: this.#startNs.at(at),
      endNs: this.#endNs.at(at),
      row: this.#rowKind.at(at) < 0 ? null : { kind: rowKinds[this.#rowKind.at(at)], index: this.#rowIndex.at(at) },
      chain: this.#chains[this.#chain.at(at)],
      ...this.#unknownLoopAt(this.#endNs.at(at)),
    };
    if (this.#isAhead.at(at) === 1) return { ...step, isAhead: true };
    return this.#guesses.has(at) ? { ...step, isGuess: true } : step;
  }

  *[Symbol.iterator](): Generator<PathStep> {
    for (let position = 0; position < this.length; position++) yield this.stepAt(position);
  }

  #unknownLoopAt(endNs: Nanoseconds): Pick<PathStep, 'unknownLoop'> | undefined {
    const loops = this.#unknownLoops;
    const loop = loops.at(countBefore(loops.length, (at) => loops[at].startNs >= endNs));
    const unknownLoop = loop !== undefined && endNs <= loop.endNs ? this.#locationOf(loop.source) : null;
    return unknownLoop === null ? undefined : { unknownLoop };
  }

  #intern(what: PathStep['what'], name: string, source: SourceIndex): number {
    const key = source * stepKinds.length + stepKinds.indexOf(what);
    const known = this.#indexOfLabel.get(name)?.get(key);
    if (known !== undefined) return known;
    entryOf(this.#indexOfLabel, name, () => new Map()).set(key, this.#labels.length);
    return this.#labels.push({ what, name, location: this.#locationOf(source) }) - 1;
  }

  #locationOf(source: SourceIndex): SourceLocation | null {
    return entryOf(this.#locations, source, () => sourceLocation(this.#trace, source));
  }
}
