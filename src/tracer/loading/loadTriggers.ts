// Defers patches until the program loads a module that needs them, so that other programs neither see them nor pay for them.

import { guarded } from '../base/patchMethod.ts';

export class LoadTriggers {
  readonly #pending: { readonly pattern: RegExp; readonly install: (url: string) => void }[] = [];
  readonly #pendingWords: { readonly words: readonly string[]; readonly install: () => void }[] = [];
  readonly #userCodeListeners: ((globals: object) => void)[] = [];

  /** Calls `install` once, before the first module whose URL matches `pattern` is loaded. */
  add(pattern: RegExp, install: (url: string) => void): void {
    this.#pending.push({ pattern, install });
  }

  /** Calls `install` once, before the first user file that contains one of the words runs. */
  addForWords(words: readonly string[], install: () => void): void {
    this.#pendingWords.push({ words, install });
  }

  beforeSource(source: string): void {
    for (let index = this.#pendingWords.length - 1; index >= 0; index--)
      guarded(() => {
        if (this.#pendingWords[index]!.words.some((word) => source.includes(word))) this.#pendingWords.splice(index, 1)[0]!.install();
      });
  }

  /** Calls `listener` before each user file runs, with the global object of its context. */
  onUserCode(listener: (globals: object) => void): void {
    this.#userCodeListeners.push(listener);
  }

  beforeUserCode(globals: object): void {
    for (let index = 0; index < this.#userCodeListeners.length; index++) guarded(() => this.#userCodeListeners[index]!(globals));
  }

  /** To be called with the URL of every module before it is loaded. */
  beforeLoad(url: string): void {
    for (let index = this.#pending.length - 1; index >= 0; index--) {
      if (this.#pending[index]?.pattern.test(url)) guarded(() => this.#pending.splice(index, 1)[0]!.install(url));
    }
  }
}
