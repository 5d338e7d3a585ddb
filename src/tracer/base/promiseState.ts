// Reads the state and the result of a promise without adding a reaction to it.

import { util } from './nodeUtil.ts';

export interface PromiseState {
  readonly kind: 'pending' | 'fulfilled' | 'rejected';
  /** Undefined if it is a primitive. */
  readonly result: unknown;
}

const { inspect } = util;

/**
 * Node.js shows the result of a promise only through `inspect`. Before that formats an object, it asks its list `seen` whether the object
 * is a circular reference. Answering yes gives us the result, and keeps `inspect` from reading it. Styling a function gives us the list.
 * Inspecting an instance of a subclass could run its code.
 */
export function stateOf(promise: object): PromiseState {
  let kind: PromiseState['kind'] = 'fulfilled';
  let result: unknown;
  const includes = (value: unknown): boolean => {
    if (value !== promise) result ??= value;
    return value !== promise;
  };
  function stylize(this: { readonly seen?: { includes: unknown } } | undefined, text: string): string {
    if (this?.seen !== undefined) this.seen.includes = includes;
    if (text === '<pending>') kind = 'pending';
    if (text === '<rejected>') kind = 'rejected';
    return '';
  }
  const options = { stylize, depth: 1, colors: false, customInspect: false, getters: false, showHidden: false, maxStringLength: 0 };
  inspect([stateOf, promise], { ...options, maxArrayLength: 2 });
  return { kind, result };
}
