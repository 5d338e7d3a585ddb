// A bundle of the tracer that is loaded at its first use, from V8's code cache.
//
// An entry has only the functions that have run before it was saved, and every later thread compiles the others again.

import type { CachedBundle } from '../../model/contract/launch.ts';
import { statSync } from '../base/originalFs.ts';
import { loadCachedBundle } from './codeCache.ts';

const loaded: CachedBundle[] = [];

/** To be called at the end of a thread. Completes the entries that it has created. */
export function saveLazyBundles(): void {
  for (let at = 0; at < loaded.length; at++) loaded[at]!.save();
}

export class LazyBundle<Exports> {
  readonly path: string;
  readonly #cache: string;
  #bundle: CachedBundle | undefined;
  #isSaved = false;
  #version: string | undefined;

  /** @param cache - the folder of the code cache */
  constructor(path: string, cache: string) {
    this.path = path;
    this.#cache = cache;
  }

  get exports(): Exports {
    if (this.#bundle === undefined) {
      this.#bundle = loadCachedBundle(this.path, this.path, this.#cache);
      loaded[loaded.length] = this.#bundle;
    }
    return this.#bundle.exports as Exports;
  }

  /** For the main work of the bundle. Its code is cached after the first call, because a server may never end by itself. */
  call<T>(use: (exports: Exports) => T): T {
    const result = use(this.exports);
    if (!this.#isSaved) this.#bundle!.save();
    this.#isSaved = true;
    return result;
  }

  /** Identifies the build, without loading it. */
  get version(): string {
    this.#version ??= versionOf(this.path);
    return this.#version;
  }
}

/** Changes when the file does; empty if it can't be read. */
export function versionOf(file: string): string {
  try {
    const { size, mtimeMs } = statSync(file);
    return `${size}-${mtimeMs}`;
  } catch {
    return '';
  }
}
