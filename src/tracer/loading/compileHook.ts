// Instruments the output of loaders that use `require.extensions`, such as ts-node, in `Module.prototype._compile`.
//
// Such a loader takes the source from Node's own handler, and so from the load hook, which must therefore leave it unchanged.
// The method is patched only when some source may bypass the load hook, because the patch is on the stack of every required module.

import { extname } from 'node:path';
import { runtimeGlobal } from '../../model/contract/launch.ts';
import { apply } from '../base/intrinsics.ts';
import { Module } from '../base/nodeModules.ts';
import { intercept } from '../base/patch.ts';
import type { ModuleSource } from './prepareSource.ts';

type Handlers = Readonly<Record<string, unknown>>;

/** Never throws. Returns undefined if the source runs as it is. */
type Prepare = (loaded: ModuleSource, path: string) => ModuleSource | undefined;

export class CompileHook {
  readonly #prepare: Prepare;
  #isInstalled = false;

  constructor(prepare: Prepare) {
    this.#prepare = prepare;
  }

  /** Whether a handler of the program loads this file if it is required. Its source then passes this hook. */
  hasLoaderFor(path: string): boolean {
    const all = handlers();
    const handler = all[extname(path)] ?? all['.js'];
    return typeof handler === 'function' && !isOwnHandler(handler);
  }

  /** To be called before the handler of a file runs, because a handler may save `_compile` first. */
  prepareFor(path: string): void {
    if (!this.#isInstalled && this.hasLoaderFor(path)) this.install();
  }

  install(): void {
    if (this.#isInstalled) return;
    this.#isInstalled = true;
    intercept(Module.prototype, '_compile', (original, self, args) => apply(original, self, this.#prepareArguments(args)));
  }

  #prepareArguments(args: readonly unknown[]): readonly unknown[] {
    const source = args[0];
    const path = args[1];
    if (typeof source !== 'string' || typeof path !== 'string' || source.includes(runtimeGlobal)) return args;
    const prepared = this.#prepare({ source, format: typeof args[2] === 'string' ? args[2] : undefined }, path);
    return prepared === undefined ? args : [prepared.source, path, prepared.format];
  }
}

function handlers(): Handlers {
  return Reflect.get(Module, '_extensions') as Handlers;
}

const functionText = Function.prototype.toString;
const ownHandlers = new WeakMap<object, boolean>();

/** Judged by its text, because a loader may have replaced Node's handler before the tracer started. */
function isOwnHandler(handler: object): boolean {
  if (!ownHandlers.has(handler))
    ownHandlers.set(handler, /\bloadSource\(module, filename|\bprocess\.dlopen\(/.test(functionText.call(handler)));
  return ownHandlers.get(handler) === true;
}
