// Fails a request to Node's native code as the network would, and adds the reason to the error that Node.js makes of it.

import { bindingWithoutWarning } from '../../tracer/base/bindingWithoutWarning.ts';
import { interceptOnce } from '../../tracer/base/patch.ts';

/** Node.js passes one to each asynchronous native function. */
export interface NativeRequest {
  oncomplete?: ((...results: unknown[]) => void) | undefined;
}

export type ReportRefusal = (host: string, port: number | null) => void;

/** Taken before a test can replace it with a fake timer. */
const { setImmediate } = process.getBuiltinModule('node:timers');

export function statusOf(code: 'ECONNREFUSED' | 'ECANCELED' | 'EAI_NONAME'): number {
  return Reflect.get(bindingWithoutWarning('uv'), `UV_${code}`);
}

/** It waits for the event loop, so that a program which tries again at once does not starve its other work. */
export function complete(request: NativeRequest, ...results: unknown[]): void {
  setImmediate(() => request.oncomplete?.(...results));
}

export function reasonFor(host: string, isProxy = false): string {
  const subject = isProxy ? 'this proxy, which leads to other machines,' : 'other machines';
  return `Trace Concurrency blocks ${subject} while it repeats the program or its requests. To reach ${host}, add --allow ${host}`;
}

/** For a request that holds the callback of the program, or the functions of its promise. */
export function explainToCaller(request: NativeRequest, reason: string): void {
  for (const name of ['callback', 'reject'])
    if (typeof Reflect.get(request, name) === 'function') interceptOnce(request, name, ([error]) => explain(error, reason));
}

export function explain(error: unknown, reason: string): void {
  if (!(error instanceof Error) || error.message.includes(reason)) return;
  const { message, stack = '' } = error;
  error.message = `${message} (${reason})`.trim();
  error.stack = stack.replace(/$/m, () => ` (${reason})`);
}
