// Notices when the program calls a function of Node.js that nodeFunctions.ts lists neither as modelled nor as harmless.

import { intercept, interceptNew, type Method } from '../../tracer/base/patch.ts';
import { watchBuiltInModules } from '../builtIns.ts';
import type { Internals, Methods } from '../internals.ts';
import type { Sites } from '../sites.ts';
import { type FunctionClasses, functionOwners, hiddenOwners, listFunctionsExcept } from './nodeFunctions.ts';

/** The program can reach these without loading a module. */
const reachableModules = ['crypto', 'fs/promises', 'process', 'timers', 'timers/promises'];

/** @param onCall - gets a name such as `fs.statfs` */
export function watchUnknownFunctions(internals: Internals, sites: Sites, onCall: (name: string) => void): void {
  const watched = new WeakSet<object>();
  const watch = (label: string, owner: object | undefined, { modelled, harmless }: FunctionClasses): void => {
    if (owner === undefined || watched.has(owner)) return;
    watched.add(owner);
    for (const name of listFunctionsExcept(owner, [modelled, harmless]))
      watchFunction(owner, name, sites, () => onCall(`${label}.${name}`));
  };
  const watchPrototype = (label: keyof typeof hiddenOwners, type: unknown): void =>
    watch(label, (type as Methods).prototype as object, hiddenOwners[label]);

  const loaded = new Set<string>();
  watchBuiltInModules(internals, (name, exports) => {
    if (loaded.has(name)) return;
    loaded.add(name);
    for (const [label, owner] of Object.entries(functionOwners))
      if (owner.module === name) watch(label, follow(exports, owner.path), owner);
    if (name === 'test') onTestContext(internals, (context) => watchPrototype('t', context.constructor));
    // An `import` has copied the exports by now.
    if (Object.values(functionOwners).some(({ module }) => module === name)) process.getBuiltinModule('module').syncBuiltinESMExports();
  });
  for (const name of reachableModules) process.getBuiltinModule(name);
  watchPrototype('filehandle', internals.module('internal/fs/promises').FileHandle);
  watchPrototype('timeout', internals.module('internal/timers').Timeout);
  watchPrototype('weakRef', WeakRef);
  watchPrototype('finalizationRegistry', FinalizationRegistry);
}

function follow(exports: object, path: readonly string[] = []): object | undefined {
  return path.reduce<object | undefined>((holder, key) => holder && Reflect.get(holder, key), exports);
}

function watchFunction(owner: object, name: string, sites: Sites, onCall: () => void): void {
  const call = (original: Method, self: object, args: unknown[]): unknown => {
    if (sites.isCallerProgram(call)) onCall();
    return Reflect.apply(original, self, args);
  };
  intercept(owner, name, call);
  if (!/^[A-Z]/.test(name)) return;
  interceptNew(owner, name, (original, args, newTarget) => {
    onCall();
    return Reflect.construct(original, args, newTarget) as object;
  });
}

/** The class of `t` is not exported, so only the argument of a test leads to it. */
function onTestContext({ module }: Internals, listener: (context: object) => void): void {
  const { prototype } = module('internal/test_runner/test').Test as { readonly prototype: object };
  intercept(prototype, 'getRunArgs', (getRunArgs, test, args) => {
    const result = Reflect.apply(getRunArgs, test, args) as { readonly ctx: object };
    listener(result.ctx);
    return result;
  });
}
