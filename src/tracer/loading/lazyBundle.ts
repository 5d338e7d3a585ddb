// A bundle of the tracer that is loaded at its first use, from V8's code cache.

import { statSync } from '../base/originalFs.ts';
import { loadCachedBundle } from './codeCache.ts';

export class LazyBundle<Exports> {
  readonly path: string;
  readonly #cache: string;
  #exports: Exports | undefined;
  #version: string | undefined;

  /** @param cache - the folder of the code cache */
  constructor(path: string, cache: string) {
    this.path = path;
    this.#cache = cache;
  }

  /** The code is cached after the first call, so that the entry has the functions which that call has compiled. */
  call<T>(use: (exports: Exports) => T): T {
    if (this.#exports !== undefined) return use(this.#exports);
    const { exports, save } = loadCachedBundle(this.path, this.path, this.#cache);
    this.#exports = exports as Exports;
    const result = use(this.#exports);
    save();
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
