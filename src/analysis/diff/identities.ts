// Numbers for things in two runs that are equal if the things correspond, whatever their process ids, ports and timestamps.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { PairTable } from './pairTable.ts';

export class Identities {
  /** By kind, then by name. */
  readonly #numbers = new Map<string, Map<string | number, number>>();
  /** By label and owner: the number of the first occurrence. */
  readonly #firsts = new PairTable();
  /** By number: that of the next occurrence; 0 if it has none yet. */
  readonly #nexts = new IntegerColumn(1);
  /** The texts that only one run has. */
  readonly #unshared = new Set<string>();
  readonly #stringsOfA: readonly string[];
  #textsOfA: ReadonlySet<string> | undefined;

  /** Each text of a trace is in its table once. Similar runs have most texts in the same order, so few are in the set at a time. */
  constructor(a: Trace, b: Trace) {
    this.#stringsOfA = a.strings;
    for (let at = 0; at < Math.max(a.strings.length, b.strings.length); at++) {
      if (a.strings[at] === b.strings[at]) continue;
      for (const text of [a.strings[at], b.strings[at]]) if (text !== undefined && !this.#unshared.delete(text)) this.#unshared.add(text);
    }
  }

  /** All numbers so far are smaller. */
  get end(): number {
    return this.#nexts.length;
  }

  /** The same positive number for the same kind and name. */
  of(kind: string, name: string | number): number {
    const ofKind = entryOf(this.#numbers, kind, () => new Map());
    let number = ofKind.get(name);
    if (number === undefined) {
      number = this.#add();
      ofKind.set(name, number);
    }
    return number;
  }

  /** A text that both runs contain stays as it is, so that `GET /item/1` differs from `GET /item/2`. */
  stableText(text: string): string {
    const stable = withoutIds(text);
    if (stable === text || this.#unshared.has(text)) return stable;
    this.#textsOfA ??= new Set(this.#stringsOfA);
    return this.#textsOfA.has(text) ? text : stable;
  }

  /** As {@link stableText}, but faster, for a text from the table of a trace. */
  stableString(text: string): string {
    return this.#unshared.has(text) ? withoutIds(text) : text;
  }

  /** Returns a function for one run that identifies the next occurrence of `label` within `owner`. */
  createCounter(): (owner: number, label: number) => number {
    /** By the number of a first occurrence: that of the last one so far; 0 if there is none. */
    const lasts = new IntegerColumn();
    return (owner, label) => {
      const first = this.#firstOf(owner, label);
      while (lasts.length <= first) lasts.push(0);
      const last = lasts.at(first);
      if (last !== 0 && this.#nexts.at(last) === 0) this.#nexts.set(last, this.#add());
      lasts.set(first, last === 0 ? first : this.#nexts.at(last));
      return lasts.at(first);
    };
  }

  /** Frees the memory of the counters, which must not be used afterwards. */
  releaseCounters(): void {
    this.#firsts.release();
  }

  #firstOf(owner: number, label: number): number {
    const known = this.#firsts.get(label, owner);
    if (known !== 0) return known;
    const first = this.#add();
    this.#firsts.add(label, owner, first);
    return first;
  }

  #add(): number {
    this.#nexts.push(0);
    return this.end - 1;
  }
}

/** Replaces the words that contain digits. */
export function withoutIds(text: string): string {
  return text.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
}
