// Instruments CommonJS code that a compiler such as ts-node passes directly to `Module.prototype._compile`, without load hooks.
//
// The method is patched only when such a compiler is loaded, because the patch is visible in the stacks of all required modules.

import { runtimeGlobal } from '../../model/launch.ts';
import { Module } from '../nodeModules.ts';
import { type RegisterPatch, replaceFunction } from '../patchMethod.ts';
import type { LoadTriggers } from './loadTriggers.ts';

const compilers = /[\\/]node_modules[\\/](?:tsx|ts-node|esbuild-register|sucrase|pirates|@swc-node[\\/]register|@babel[\\/]register)[\\/]/;

/** @param instrument - instruments the JavaScript of a file; never throws */
export function installCompileHook(
  triggers: LoadTriggers,
  registerPatch: RegisterPatch,
  instrument: (source: string, path: string) => string | undefined,
): void {
  triggers.add(compilers, () => {
    replaceFunction(Module.prototype, '_compile', registerPatch, (original) => ({
      apply: (_target, self: unknown, args: unknown[]) => {
        const source = args[0];
        const path = args[1];
        const canInstrument = typeof source === 'string' && typeof path === 'string' && !source.includes(runtimeGlobal);
        const code = canInstrument ? instrument(source, path) : undefined;
        return Reflect.apply(original, self, [code ?? source, path].concat(args.slice(2)));
      },
    }));
  });
}
