// Keeps the tracer's load hook the outermost one, so that it receives the output of compilers in the program's hooks.
// Stacks are mapped in reverse: first the tracer undoes its edits, then Node applies the compiler's inline source map.

import { type RegisterHooksOptions, registerHooks } from 'node:module';
import { Module } from '../base/nodeModules.ts';
import { guarded, type RegisterPatch, replaceFunction } from '../base/patchMethod.ts';

/** Node's own function: hooks that it registers don't count as the program's. */
export const registerTracerHooks: typeof registerHooks = registerHooks;

/** @param onProgramHooks - called when the program registers hooks */
export function registerOutermostHooks(hooks: RegisterHooksOptions, registerPatch: RegisterPatch, onProgramHooks: () => void): void {
  let registration = registerTracerHooks(hooks);
  replaceFunction(Module, 'registerHooks', registerPatch, (original) => ({
    apply(_target, self: unknown, args: unknown[]) {
      const programHooks: unknown = Reflect.apply(original, self, args);
      guarded(() => {
        onProgramHooks();
        registration.deregister();
        registration = registerTracerHooks(hooks);
      });
      return programHooks;
    },
  }));
}
