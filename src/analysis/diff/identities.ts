// Numbers for things in two runs that are equal if the things correspond, whatever their process ids, ports and timestamps.

import { entryOf } from '../../model/entryOf.ts';
import type { Trace } from '../../model/trace/trace.ts';

export class Identities {
  /** By kind, then by name. For first occurrences: by label, then by owner. */
  readonly #numbers = new Map<string | number, Map<string | number, number>>();
  /** By number: that of the next occurrence; 0 if it has none yet. */
  readonly #nexts = [0];
  readonly #commonTexts: ReadonlySet<string>;

  constructor(a: Trace, b: Trace) {
    const ofA = new Set(a.strings);
    this.#commonTexts = new Set(b.strings.filter((text) => ofA.has(text)));
  }

  /** All numbers so far are smaller. */
  get end(): number {
    return this.#nexts.length;
  }

  /** The same positive number for the same kind and name. */
  of(kind: string | number, name: string | number): number {
    const ofKind = entryOf(this.#numbers, kind, () => new Map());
    let number = ofKind.get(name);
    if (number === undefined) {
      number = this.#nexts.push(0) - 1;
      ofKind.set(name, number);
    }
    return number;
  }

  /** A text that both runs contain stays as it is, so that `GET /item/1` differs from `GET /item/2`. */
  stableText(text: string): string {
    return this.#commonTexts.has(text) ? text : withoutIds(text);
  }

  /** Returns a function for one run that identifies the next occurrence of `label` within `owner`. */
  createCounter(): (owner: number, label: number) => number {
    const lastByFirst: number[] = [];
    return (owner, label) => {
      const first = this.of(label, owner);
      const last = lastByFirst[first];
      if (last !== undefined && this.#nexts[last] === 0) this.#nexts[last] = this.#nexts.push(0) - 1;
      const next = last === undefined ? first : this.#nexts[last];
      lastByFirst[first] = next;
      return next;
    };
  }
}

/** Replaces the words that contain digits. */
export function withoutIds(text: string): string {
  return text.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
}
