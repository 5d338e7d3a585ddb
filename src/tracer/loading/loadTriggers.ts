// Defers patches until the program loads a module that needs them, so that other programs neither see them nor pay for them.

import { guarded, type Part } from '../base/guard.ts';
import { Topic } from '../base/topic.ts';

export class LoadTriggers {
  readonly #pending: { readonly pattern: RegExp; readonly install: (url: string) => void }[] = [];
  readonly #pendingWords: { readonly words: readonly string[]; readonly install: () => void }[] = [];
  readonly #userCode = new Topic<[globals: object]>();

  /** Calls `install` once, before the first module whose URL matches `pattern` is loaded. */
  add(part: Part, pattern: RegExp, install: (url: string) => void): void {
    this.#pending.push({ pattern, install: (url) => guarded(part, install, url) });
  }

  /** Calls `install` once, before the first user file that contains one of the words runs. */
  addForWords(part: Part, words: readonly string[], install: () => void): void {
    this.#pendingWords.push({ words, install: () => guarded(part, install) });
  }

  beforeSource(source: string): void {
    for (let index = this.#pendingWords.length - 1; index >= 0; index--)
      guarded('functions', () => {
        if (this.#pendingWords[index]!.words.some((word) => source.includes(word))) this.#pendingWords.splice(index, 1)[0]!.install();
      });
  }

  /** Calls `listener` before each user file runs, with the global object of its context. */
  onUserCode(part: Part, listener: (globals: object) => void): void {
    this.#userCode.listen(part, listener);
  }

  beforeUserCode(globals: object): void {
    this.#userCode.publish(globals);
  }

  /** To be called with the URL of every module before it is loaded. */
  beforeLoad(url: string): void {
    for (let index = this.#pending.length - 1; index >= 0; index--) {
      if (this.#pending[index]?.pattern.test(url)) guarded('functions', () => this.#pending.splice(index, 1)[0]!.install(url));
    }
  }
}
