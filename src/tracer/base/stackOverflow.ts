// Keeps the recording intact when the program's stack overflows inside the tracer. See "Gaps" in src/tracer/README.md.

import { apply } from './intrinsics.ts';

/** Calls of the tracer that have failed since the last gap. They are plain fields, because a `catch` may have no stack left for a call. */
export const failedCalls: { count: number; lastError: unknown } = { count: 0, lastError: undefined };

/** As arguments, these take 56 KB of the stack. V8 needs 40 KB to compile a function at its first call. */
const padding: readonly number[] = new Array<number>(7000).fill(0);
/** These take 2 KB. */
const loopPadding: readonly number[] = new Array<number>(256).fill(0);
const doNothing = (): void => {};

/**
 * To be called before work that must not be interrupted. Takes about 5 µs.
 * @throws RangeError if the stack is almost full
 */
export function requireStack(): void {
  apply(doNothing, undefined, padding);
}

/**
 * To be called before loops without calls that must not be interrupted. V8 enters its runtime from a loop now and then, and throws if
 * the stack has no room for that.
 * @throws RangeError if the stack is almost full
 */
export function requireStackForLoops(): void {
  apply(doNothing, undefined, loopPadding);
}
