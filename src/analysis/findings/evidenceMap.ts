// A map from the rows of a trace to a few values, for findings with millions of rows of evidence.

import type { Trace } from '../../model/trace/trace.ts';
import type { Evidence } from './finding.ts';

export class EvidenceMap<Value> {
  readonly #trace: Trace;
  /** By kind, then by row: a position in `#values`. */
  readonly #positions: Partial<Record<Evidence['kind'], Uint32Array>> = {};
  readonly #values: (Value | undefined)[] = [undefined];

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  get(kind: Evidence['kind'], index: number): Value | undefined {
    return this.#values[this.#positions[kind]?.[index] ?? 0];
  }

  /** Consecutive calls with the same value store it once. */
  set(kind: Evidence['kind'], index: number, value: Value): void {
    if (this.#values.at(-1) !== value) this.#values.push(value);
    this.#positions[kind] ??= new Uint32Array(this.#trace[`${kind}s`].count);
    this.#positions[kind][index] = this.#values.length - 1;
  }
}
