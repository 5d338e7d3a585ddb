// Makes Node.js forget the modules that a run has loaded, so that the next run evaluates them anew under the same names.

import Module from 'node:module';
import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import { intercept } from '../../tracer/base/patch.ts';
import { watchBuiltInModules } from '../builtIns.ts';
import { checkObject, type Internals, type Methods } from '../internals.ts';

const commonJs = Module as unknown as Readonly<Record<'_cache' | '_pathCache', Record<string, unknown>>>;

export class ProgramModules {
  readonly #internals: Internals;
  /** Only the preloads. */
  readonly #earlier: ReadonlySet<string> = new Set(Object.keys(commonJs._cache));
  /** The real paths of the files that this run has changed. */
  readonly #changed = new Set<string>();

  /** Whether the named imports of built-in modules may still have a function that the program has replaced for a while. */
  #hasSyncedExports = false;

  /** @param onBuiltIn - gets each built-in module before the program does, with a name such as `fs/promises` */
  constructor(internals: Internals, onBuiltIn: (name: string, exports: object) => void) {
    this.#internals = internals;
    watchBuiltInModules(internals, onBuiltIn);
    intercept(Module, 'syncBuiltinESMExports', (sync) => {
      this.#hasSyncedExports = true;
      return sync();
    });
  }

  /** Whether the top-level code of an ES module still waits. */
  get isEntryPending(): boolean {
    const { entry_point_promise_private_symbol: key } = this.#internals.binding('util').privateSymbols as Record<string, symbol>;
    const entry: unknown = Reflect.get(globalThis, key!);
    return entry instanceof Promise && this.#internals.stateOf(entry) === 'pending';
  }

  noteFileChange(path: string): void {
    this.#changed.add(path);
  }

  /** Returns the name of a changed file about which Node.js may remember something, such as its existence or its format. */
  findChangedModule(): string | undefined {
    const isLoaded = (path: string): boolean => path in commonJs._cache || this.#listUrls().includes(pathToFileURL(path).href);
    const path = [...this.#changed].find((each) => basename(each) === 'package.json' || isLoaded(each));
    return path && basename(path);
  }

  forget(): void {
    for (const path of Object.keys(commonJs._cache)) if (!this.#earlier.has(path)) delete commonJs._cache[path];
    for (const request of Object.keys(commonJs._pathCache)) delete commonJs._pathCache[request];
    for (const url of this.#listUrls()) if (!url.startsWith('node:')) Map.prototype.delete.call(this.#loadCache, url);
    Reflect.deleteProperty(process, 'mainModule');
    this.#changed.clear();
    if (this.#hasSyncedExports) Module.syncBuiltinESMExports();
    this.#hasSyncedExports = false;
  }

  get #loadCache(): Map<string, unknown> {
    const getLoader = this.#internals.module('internal/modules/esm/loader').getOrInitializeCascadedLoader as () => Methods;
    checkObject('ModuleLoader', getLoader());
    return getLoader().loadCache as Map<string, unknown>;
  }

  #listUrls(): readonly string[] {
    return [...Map.prototype.keys.call(this.#loadCache)];
  }
}
