// Patches what orders the accesses of shared memory: all of `Atomics`, and the ways to code that can do so without records.

import type { MemoryDoubt } from '../../model/kinds/memorySteps.ts';
import { workerThreads } from '../base/nodeModules.ts';
import { type Method, observe, observeNew, substitute } from '../base/patch.ts';

export type AtomicCall = (name: string, original: Method, view: unknown, index: unknown, a: unknown, b: unknown) => unknown;

const operations = ['load', 'store', 'add', 'sub', 'and', 'or', 'xor', 'exchange', 'compareExchange', 'wait', 'waitAsync', 'notify'];

/** To be called before the program runs, because packages keep these functions in variables. */
export function interceptAtomics(state: { readonly isOn: boolean }, call: AtomicCall): void {
  const wrapperOf = (name: string, original: Method): Method => {
    // A stack frame is named after its receiver.
    const bound = original.bind(Atomics);
    return {
      method(this: unknown, view: unknown, index: unknown, a: unknown, b: unknown): unknown {
        const operation = this === undefined ? original : bound;
        return state.isOn ? call(name, operation, view, index, a, b) : operation(view, index, a, b);
      },
    }.method;
  };
  for (const name of operations) substitute(Atomics, name, (original) => wrapperOf(name, original));
}

/** Workers that start later get a clone of the value. */
export function observeEnvironmentData(onValue: (value: unknown) => unknown): void {
  observe('shared memory', workerThreads, 'setEnvironmentData', { after: (_self, args) => onValue(args[1]) });
}

/** `onMemory` gets the buffer of each new memory of WebAssembly. */
export function observeNativeCode(doubt: (reason: MemoryDoubt) => void, onMemory: (buffer: unknown) => void): void {
  observe('shared memory', process, 'dlopen', { after: () => doubt('addon'), raisesLimit: true });
  const { WebAssembly } = globalThis as { readonly WebAssembly?: object };
  if (WebAssembly) observeNew<{ readonly buffer: unknown }>('shared memory', WebAssembly, 'Memory', ({ buffer }) => onMemory(buffer));
}
