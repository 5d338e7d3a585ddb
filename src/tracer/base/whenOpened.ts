// Learns the descriptor that `open` or `openFileHandle` of the `fs` binding returns or passes on. The tracer and the scheduler both need it.

import { apply } from './intrinsics.ts';
import { interceptOnce } from './patch.ts';

// Captured at startup, because the program may replace it.
const { then } = Promise.prototype;
const ignore = (): void => {};

/**
 * To be called when the call has returned `result`. Calls `listener` before the program gets the file, and not at all if the call fails.
 * @param request - undefined for a synchronous call, a symbol if `result` is a promise, and otherwise the object with the callback
 */
export function whenOpened(request: unknown, result: unknown, listener: (descriptor: number) => void): void {
  whenDone(request, result, (opened) => listener(typeof opened === 'number' ? opened : (opened as { readonly fd: number }).fd));
}

/** As {@link whenOpened}, for the result of any function of that binding. */
export function whenDone(request: unknown, result: unknown, listener: (value: unknown) => void): void {
  const pass = (value: unknown): void => {
    if (value !== undefined) listener(value);
  };
  if (request === undefined) pass(result);
  else if (typeof request === 'symbol') apply(then, result, [pass, ignore]);
  else interceptOnce(request as object, 'oncomplete', (args) => pass(args[1]));
}
