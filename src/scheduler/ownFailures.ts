// Reports the scheduler's own errors to the launcher, which would otherwise take them for failures of the program.

import { constants, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../model/attempt.ts';
import { schedulerFailureFileName } from '../model/schedule/contract.ts';
import { bindingWithoutWarning } from '../tracer/base/bindingWithoutWarning.ts';
import { describeError } from '../tracer/base/describeError.ts';
import { reportFailures } from '../tracer/base/guard.ts';
import type { Method } from '../tracer/base/patch.ts';

// Captured at startup, because the program may replace them.
const write = writeFileSync;
const nativeWrite = attempt(() => Reflect.get(bindingWithoutWarning('fs'), 'writeFileUtf8') as Method);
const createsFile = constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL;
const { exit } = process;
const faults: readonly unknown[] = [TypeError.prototype, ReferenceError.prototype];

let file: string | undefined;

/** `folder`: that of the run's logs. */
export function reportFailuresIn(folder: string): void {
  file = join(folder, schedulerFailureFileName);
}

/** Ends the thread if `action` throws, because the program must not run with half a scheduler or without its guard. */
export function orExit<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    report(error);
    return exit(1);
  }
}

/**
 * An error in a function that the scheduler has replaced reaches the program, where a test runner may catch it. Whoever prints the error
 * reads its stack, and V8 then shows where it was thrown.
 */
export function watchOwnErrors(nativeErrors: Record<string, unknown>, errors: Record<string, unknown>): void {
  const holder: { readonly stack?: unknown } = {};
  const findScript = (_holder: object, frames: readonly NodeJS.CallSite[]): unknown => frames[0]?.getFileName() ?? __filename;
  (errors.overrideStackTrace as WeakMap<object, unknown>).set(holder, findScript);
  Error.captureStackTrace(holder);
  const ownScript = holder.stack;
  const format = errors.prepareStackTraceCallback as Method;
  (nativeErrors.setPrepareStackTraceCallback as Method)((globals: unknown, error: object, frames: readonly NodeJS.CallSite[]) => {
    if (isFault(error) && frames[0]?.getFileName() === ownScript) report(error);
    return format(globals, error, frames);
  });
  reportFailures((_part, error) => isFault(error) && report(error));
}

/** A native function has no frame, so its errors also start in the scheduler. Those of Node.js have a code, and WebAssembly names itself. */
function isFault(error: unknown): boolean {
  if (!faults.includes(Object.getPrototypeOf(Object(error)))) return false;
  return !Object.hasOwn(error as Error, 'code') && !/^(?:WebAssembly|Illegal invocation)/.test((error as Error).message);
}

/** The first error stays, because later ones follow from it. The folder is gone if the process has outlived its run. */
function report(error: unknown): void {
  const text = `The scheduler failed, not your program (${describeError(error)}). It may not support Node.js ${process.versions.node}`;
  // Either way can be the broken one: the public function passes through the scheduler, and the native one may have changed.
  attempt(() => nativeWrite!(file, text, createsFile, 0o600));
  attempt(() => write(file!, Buffer.from(text), { flag: 'wx' }));
}
