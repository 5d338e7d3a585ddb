// Keeps the errors of the tracer away from the program, and reports the first one of each part.

import { channel } from 'node:diagnostics_channel';
import { createObject } from './intrinsics.ts';
import { dataProperty } from './properties.ts';
import { failedCalls } from './stackOverflow.ts';

/** A part of the tracer, as the report names it: "Tracing of streams failed". */
export type Part = string;

const failedParts: Record<Part, true> = createObject(null);
let report: (part: Part, error: unknown) => void = () => {};

export function reportFailures(listener: typeof report): void {
  report = listener;
}

/** To be called with each error that the tracer does not expect. A stack overflow is no fault of a part, and becomes a gap instead. */
export function fail(part: Part, error: unknown): void {
  try {
    if (isStackOverflow(error)) failedCalls.count++;
    else if (!failedParts[part]) {
      report(part, error);
      failedParts[part] = true;
    }
  } catch {
    failedCalls.count++;
  }
}

export function isStackOverflow(error: unknown): boolean {
  return dataProperty(error, 'message') === 'Maximum call stack size exceeded';
}

/** Runs `action` with up to five arguments, and returns undefined if it fails. For an error that is expected, use `attempt`. */
export function guarded<Args extends unknown[], Result>(part: Part, action: (...args: Args) => Result, ...args: Args): Result | undefined;
export function guarded(
  part: Part,
  action: (...args: unknown[]) => unknown,
  a?: unknown,
  b?: unknown,
  c?: unknown,
  d?: unknown,
  e?: unknown,
): unknown {
  try {
    return action(a, b, c, d, e);
  } catch (error) {
    try {
      fail(part, error);
    } catch {
      // The stack has no room for that call.
      failedCalls.count++;
    }
    return undefined;
  }
}

/** Listens to a diagnostics channel of Node.js. */
export function subscribe<Message = Readonly<Record<string, unknown>>>(
  part: Part,
  name: string,
  listener: (message: Message) => unknown,
): void {
  channel(name).subscribe((message) => void guarded(part, listener, message as Message));
}
