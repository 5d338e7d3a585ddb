// Notices which built-in modules and globals of Node.js the program uses.

import { isUnknownModule, unknownGlobals } from '../model/schedule/nodeApis.ts';
import { intercept, interceptNew } from '../tracer/base/patch.ts';
import { checkObject, type Internals } from './internals.ts';

/** @param onBuiltIn - gets each built-in module before the program does, with a name such as `fs/promises` */
export function watchBuiltInModules(internals: Internals, onBuiltIn: (name: string, exports: object) => void): void {
  const builtIn = (internals.module('internal/modules/helpers').loadBuiltinModule as (name: string) => object)('path');
  checkObject('BuiltinModule', builtIn);
  const prototype: object = Object.getPrototypeOf(builtIn);
  intercept<{ readonly id: string; readonly exports: object }>(prototype, 'compileForPublicLoader', (compile, module, args) => {
    const result = Reflect.apply(compile, module, args);
    onBuiltIn(module.id, module.exports);
    return result;
  });
  intercept(process, 'getBuiltinModule', (get, self, args) => {
    const exports = Reflect.apply(get, self, args) as object | undefined;
    if (exports !== undefined) onBuiltIn(String(args[0]).replace(/^node:/, ''), exports);
    return exports;
  });
}

/** @param onUse - gets a name such as `node:ffi` or `Worker` before the program can use that API, and may throw to prevent it */
export function watchUnknownApis(internals: Internals, onUse: (name: string) => void): void {
  watchBuiltInModules(internals, (name) => {
    // With `--expose-internals`, a program can also load the parts of these modules.
    if (isUnknownModule(name) && !name.startsWith('internal/')) onUse(`node:${name}`);
  });
  for (const name of unknownGlobals)
    interceptNew(globalThis, name, (original, args, newTarget) => {
      onUse(name);
      return Reflect.construct(original, args, newTarget) as object;
    });
}
