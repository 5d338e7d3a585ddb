// Calls `process.binding` without its deprecation warning, for internals that nothing else gives access to.

import { findLoaders } from './findLoaders.ts';
import { isStartedWith } from './startOptions.ts';

/** An audit of the permissions refuses nothing, but Node.js still removes `process.binding`. */
const isOnlyAudited = 'permission' in process && isStartedWith('--permission-audit') && !isStartedWith('--permission');
/** Under an audit, a thread has an inspector only with `--allow-inspector`. */
export class NoInspectorError extends Error {}

let loaders: ReturnType<typeof findLoaders> | undefined;

function internalBinding(name: string): object {
  if (!isStartedWith('--allow-inspector')) throw new NoInspectorError('--permission-audit hides the bindings of Node.js');
  loaders ??= findLoaders();
  return name === 'natives' ? (loaders.binding('builtins').natives as object) : loaders.binding(name);
}

/** @throws Error if this Node.js version does not expose the binding */
export function bindingWithoutWarning(name: string): object {
  if (isOnlyAudited) return internalBinding(name);
  const internals = process as unknown as { binding(name: string): object; noDeprecation?: boolean };
  // Under `--no-deprecation` there is no warning, and the property is read-only.
  if (internals.noDeprecation === true) return internals.binding(name);
  const before = Object.getOwnPropertyDescriptor(internals, 'noDeprecation');
  // Under `--pending-deprecation` the call would print a warning.
  internals.noDeprecation = true;
  try {
    return internals.binding(name);
  } finally {
    if (before === undefined) delete internals.noDeprecation;
    else Object.defineProperty(internals, 'noDeprecation', before);
  }
}

/** The prototype of all handles of child processes. Creating a handle to get it would use up an async id of the program. */
export function processHandles(): { readonly getAsyncId?: (this: object) => number } {
  const { Process } = bindingWithoutWarning('process_wrap') as { readonly Process: { readonly prototype: object } };
  return Process.prototype;
}
