// Decides by names whether the operand of an `await` is a call of a certain async function.

import type { Site } from '../../../model/facts/sites.ts';
import { lastName, siteKinds } from '../../../model/facts/sites.ts';
import { codeOf } from '../../../model/vocabulary.ts';

const asyncFunction: number = codeOf(siteKinds, 'async function');

export class AwaitedCalls {
  /** By site: the name of an async function without its class, or the last name of the callee at an `await`. */
  readonly #names = new Map<number, string>();

  /** `first`: id of the file's first site. */
  add(first: number, sites: readonly Site[]): void {
    sites.forEach(({ kind, name, awaitedName }, index) => {
      if (kind === asyncFunction) this.#names.set(first + index, lastName(name));
      else if (awaitedName !== undefined) this.#names.set(first + index, awaitedName);
    });
  }

  /** False for a function that is called under another name. */
  isCallOf(awaitSite: number, functionSite: number): boolean {
    const name = this.#names.get(awaitSite);
    return name !== undefined && name === this.#names.get(functionSite);
  }
}
