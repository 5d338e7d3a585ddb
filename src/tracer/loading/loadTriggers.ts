// Defers patches until the program loads a module that needs them, so that other programs neither see them nor pay for them.

import { guarded } from '../patching/patchMethod.ts';

export class LoadTriggers {
  readonly #pending: { readonly pattern: RegExp; readonly install: (url: string) => void }[] = [];
  readonly #userCodeListeners: ((globals: object) => void)[] = [];

  /** Calls `install` once, before the first module whose URL matches `pattern` is loaded. */
  add(pattern: RegExp, install: (url: string) => void): void {
    this.#pending.push({ pattern, install });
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
