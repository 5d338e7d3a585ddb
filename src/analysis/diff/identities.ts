// Numbers for things in two runs that are equal if the things correspond, whatever their process ids, ports and timestamps.

import type { Trace } from '../../model/trace.ts';

export class Identities {
  readonly #numbers = new Map<string, number>();
  readonly #commonTexts: ReadonlySet<string>;

  constructor(a: Trace, b: Trace) {
    const ofA = new Set(a.strings);
    this.#commonTexts = new Set(b.strings.filter((text) => ofA.has(text)));
  }

  /** The same positive number for the same parts. */
  of(...parts: readonly (string | number)[]): number {
    const key = parts.join(' ');
    if (!this.#numbers.has(key)) this.#numbers.set(key, this.#numbers.size + 1);
    return this.#numbers.get(key)!;
  }

  /** A text that both runs contain stays as it is, so that `GET /item/1` differs from `GET /item/2`. */
  stableText(text: string): string {
    return this.#commonTexts.has(text) ? text : withoutIds(text);
  }

  /** Returns a function for one run that identifies the next occurrence of `label` within `owner`. */
  createCounter(): (owner: number, label: number) => number {
    const counts = new Map<number, number>();
    return (owner, label) => {
      const first = this.of(owner, label);
      const count = counts.get(first) ?? 0;
      counts.set(first, count + 1);
      return count === 0 ? first : this.of(owner, label, count);
    };
  }
}

/** Replaces the words that contain digits. */
export function withoutIds(text: string): string {
  return text.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
}
