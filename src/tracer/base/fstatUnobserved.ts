// `fstat` without observable side effects: preserves the stat array that Node.js shares between all `fs` calls.

import { fstatSync, type Stats } from 'node:fs';
import { bindingWithoutWarning } from './bindingWithoutWarning.ts';

interface FileBinding {
  readonly statValues?: unknown;
  fstat?: unknown;
}

const stat = fstatSync;
const binding: FileBinding = fileBinding();
const { statValues, fstat } = binding;
const shared: Float64Array = statValues instanceof Float64Array ? statValues : new Float64Array(0);
const saved: Float64Array = new Float64Array(shared.length);

/**
 * Node.js returns the results of all synchronous stat calls, and of `fs.watchFile`, in one shared array. A call from an async
 * hook can come before the program's listener has read that array, and would overwrite it. Also bypasses a replacement
 * of the native `fstat` by the program.
 * @throws whatever `fstatSync` throws
 */
export function fstatUnobserved(descriptor: number): Stats {
  const current = binding.fstat;
  if (current !== fstat) binding.fstat = fstat;
  try {
    return preserveStatValues(() => stat(descriptor));
  } finally {
    if (current !== fstat) binding.fstat = current;
  }
}

/** Runs a synchronous function that calls `fs`, and restores the shared stat array afterwards. @throws whatever `call` throws */
export function preserveStatValues<T>(call: () => T): T {
  saved.set(shared);
  try {
    return call();
  } finally {
    shared.set(saved);
  }
}

function fileBinding(): FileBinding {
  try {
    return bindingWithoutWarning('fs');
  } catch {
    // The permission model forbids access to the binding.
    return {};
  }
}
