// Observes writes to process.stdout and process.stderr, unless these are files.

import { guarded, type Method, mimicOriginal, type RegisterPatch, withPropertiesOf } from '../patching/patchMethod.ts';
import { withRaisedStackTraceLimit } from '../patching/stackTraceLimit.ts';
import type { OutputStream } from './outputLines.ts';

type Report = (self: unknown, chunk: unknown, encoding: unknown) => void;

/**
 * Calls `onWrite` before each chunk is written. Starts to observe a stream when the program first accesses it, because accessing
 * it opens it. Files are observed by descriptorWrites.ts, because their streams write to the descriptor immediately.
 */
export function observeStandardStreams(
  registerPatch: RegisterPatch,
  onWrite: (name: OutputStream, chunk: unknown, encoding: unknown) => void,
): void {
  const streams: Partial<Record<OutputStream, unknown>> = {};
  const patched = new Set<object>();
  const report: Report = (self, chunk, encoding) => {
    if (self === streams.stdout || self === streams.stderr)
      guarded(() => onWrite(self === streams.stdout ? 'stdout' : 'stderr', chunk, encoding));
  };
  for (const name of ['stdout', 'stderr'] as const) {
    whenOpened(name, registerPatch, (stream) => {
      if (Reflect.get(stream, '_type') === 'fs') return;
      streams[name] = stream;
      const prototype: object | null = Reflect.getPrototypeOf(stream);
      if (prototype === null || patched.has(prototype)) return;
      patched.add(prototype);
      observeWrites(prototype, registerPatch, report);
    });
  }
}

/** Wraps the accessor that opens the stream at its first use, and calls `act` with each stream that it returns. */
function whenOpened(name: OutputStream, registerPatch: RegisterPatch, act: (stream: object) => void): void {
  const property = Object.getOwnPropertyDescriptor(process, name);
  const open = property?.get;
  if (property === undefined || open === undefined) return;
  let opened: unknown;
  const get = new Proxy(open, {
    apply(target, self, args) {
      const stream: unknown = Reflect.apply(target, self, args);
      if (stream !== opened) {
        opened = stream;
        guarded(() => act(stream as object));
      }
      return stream;
    },
  });
  mimicOriginal(open, get, registerPatch);
  Object.defineProperty(process, name, { ...property, get });
}

/** Number of stack frames that the patch adds: the wrapper, {@link withRaisedStackTraceLimit} and the function that it calls. */
const tracerFrames = 3;

/**
 * Patches `write` on the prototype, for all streams of the class. Some loggers compare a stream's `write` with that of
 * `constructor.prototype`, and use a fallback if they differ. An inherited `write` is looked up at each call, because the program may
 * replace it later.
 */
function observeWrites(prototype: object, registerPatch: RegisterPatch, report: Report): void {
  const property = Reflect.getOwnPropertyDescriptor(prototype, 'write');
  const parent = Reflect.getPrototypeOf(prototype) ?? prototype;
  const original: unknown = Reflect.get(prototype, 'write');
  if (typeof original !== 'function') return;
  // Not a proxy: if the stream is a pipe, this runs for each write to any socket.
  function replacement(this: unknown, ...args: never[]): unknown {
    report(this, args[0], args[1]);
    const write = property === undefined ? (parent as { write: Method }).write : original;
    return withRaisedStackTraceLimit(tracerFrames, true, () => Reflect.apply(write as Method, this, args));
  }
  // A base class may keep the original, so each needs a `prototype` whose `constructor` refers back to it.
  const { prototype: own } = replacement;
  withPropertiesOf(original, replacement).prototype = own;
  registerPatch(replacement, original);
  Reflect.defineProperty(prototype, 'write', { configurable: true, enumerable: true, writable: true, ...property, value: replacement });
}
