// Instruments modules that reach V8 through `node:vm`, as in Vitest and Jest.
//
// Cached data is dropped for instrumented code, because it was compiled from other source.

import type { CompileFunctionOptions, SourceTextModuleOptions } from 'node:vm';
import { guarded } from '../../base/guard.ts';
import type { Class } from '../../base/namedClasses.ts';
import { vm } from '../../base/nodeModules.ts';
import { intercept, interceptNew } from '../../base/patch.ts';
import { type InstrumentEvaluated, instrumentWrapped } from './evaluatedSource.ts';

export interface VmHookDependencies {
  readonly instrument: InstrumentEvaluated;
  /** Called before instrumented code runs, with its context as the program has passed it. If it returns false, the original code must run. Never throws. */
  acceptsProbes(context: unknown, scriptName: string): boolean;
}

export function installVmHook(dependencies: VmHookDependencies): void {
  patchScript(dependencies);
  patchCompileFunction(dependencies);
  // Exists only with --experimental-vm-modules.
  if (vm.SourceTextModule !== undefined) patchSourceTextModule(dependencies);
}

/** Reports the source and the name of each script that the program compiles, without changing them. */
export function observeVm(report: (source: unknown, scriptName: unknown) => void): void {
  patchBaseClass(vm.Script, (args, construct) => {
    guarded('functions', () => report(args[0], args[1]));
    return construct(args);
  });
}

function patchScript({ instrument, acceptsProbes }: VmHookDependencies): void {
  /** By instrumented script: the arguments with its original code. */
  const originals = new WeakMap<object, unknown[]>();
  const base = patchBaseClass(vm.Script, (args, construct) => {
    // The arguments start with code, file name, line offset, column offset and cached data.
    const code = instrumentWrapped(args[0], args[1], instrument);
    if (code === undefined) return construct(args);
    const script = construct(args.with(0, code).with(4, undefined));
    originals.set(script, args);
    return script;
  });
  intercept(base.prototype, 'runInContext', (original, script, args) => {
    const plain = originals.get(script);
    const isAccepted = plain === undefined || acceptsProbes(args[0], String(plain[1]));
    return Reflect.apply(original, isAccepted ? script : Reflect.construct(base, plain), args);
  });
}

function patchCompileFunction({ instrument }: VmHookDependencies): void {
  intercept(vm, 'compileFunction', (original, self, args) => {
    const options = args[2] as CompileFunctionOptions | undefined;
    const code = instrument(args[0], options?.filename, 'commonjs', options?.parsingContext);
    if (code === undefined) return Reflect.apply(original, self, args);
    return Reflect.apply(original, self, [code, args[1], { ...options, cachedData: undefined }]);
  });
}

function patchSourceTextModule({ instrument }: VmHookDependencies): void {
  patchBaseClass(vm.SourceTextModule, (args, construct) => {
    const options = args[0] as SourceTextModuleOptions & { readonly sourceText: unknown };
    const code = instrument(options.sourceText, options.identifier, 'module', options.context);
    if (code === undefined) return construct(args);
    return construct([{ ...options, sourceText: code, cachedData: undefined }]);
  });
}

/**
 * Intercepts the `super()` call of a class. Replacing the class itself would miss `vm.runInThisContext` and similar functions,
 * which use Node's own reference to it.
 * @returns the base class
 */
function patchBaseClass(derived: object, around: (args: unknown[], construct: (args: unknown[]) => object) => object): Class {
  const base = Object.getPrototypeOf(derived) as Class;
  const replacement = interceptNew({ base }, 'base', (_base, args, newTarget) =>
    around(args, (changed) => Reflect.construct(base, changed, newTarget)),
  ) as Class;
  Object.setPrototypeOf(derived, replacement);
  return base;
}
