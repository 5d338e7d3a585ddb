// Keeps the tracer's load hook the outermost one, so that it receives the output of compilers in the program's hooks.
// Stacks are mapped in reverse: first the tracer undoes its edits, then Node applies the compiler's inline source map.

import { type RegisterHooksOptions, registerHooks } from 'node:module';
import { Module } from '../base/nodeModules.ts';
import { observe } from '../base/patch.ts';

/** Node's own function: hooks that it registers don't count as the program's. */
export const registerTracerHooks: typeof registerHooks = registerHooks;

/** @param onProgramHooks - called when the program registers hooks */
export function registerOutermostHooks(hooks: RegisterHooksOptions, onProgramHooks: () => void): void {
  let registration = registerTracerHooks(hooks);
  observe('functions', Module, 'registerHooks', {
    after() {
      onProgramHooks();
      registration.deregister();
      registration = registerTracerHooks(hooks);
    },
  });
}
