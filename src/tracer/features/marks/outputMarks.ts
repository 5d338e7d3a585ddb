// Records console calls and other output to stdout and stderr as marks, each line once.

import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { bindingWithoutWarning } from '../../base/bindingWithoutWarning.ts';
import { type Observer, observeCalls } from '../../base/observedCalls.ts';
import { guarded, type Method, mimicOriginal, patchMethod, type RegisterPatch, withPropertiesOf } from '../../base/patchMethod.ts';
import { withRaisedStackTraceLimit } from '../../base/stackTraceLimit.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { OutputLines, type OutputStream, visibleStart } from './outputLines.ts';

/** Receives each chunk that was written, or that an asynchronous call is about to write. */
type OnWrite = (name: OutputStream, chunk: unknown, encoding?: unknown) => void;

type Report = (self: unknown, chunk: unknown, encoding: unknown) => void;

/**
 * Takes console lines from the internal method to which the console passes its formatted text, so that `console.log` itself needs no
 * patch. Observes other output at the streams, or at the descriptors if it bypasses them.
 */
export function installOutputMarks(recorder: Recorder, registerPatch: RegisterPatch): void {
  let consoleDepth = 0;
  const writeMethod = Object.getOwnPropertySymbols(console).find((symbol) => symbol.description === 'kWriteToConsole');
  if (writeMethod !== undefined) {
    patchMethod(console, writeMethod, registerPatch, (_self, args, proceed) => {
      guarded(() => recorder.mark(codeOf(markKinds, 'console'), visibleStart(String(args[1]))));
      consoleDepth++;
      try {
        return proceed();
      } finally {
        consoleDepth--;
      }
    });
  }
  const lines = { stdout: new OutputLines(recorder, 'stdout'), stderr: new OutputLines(recorder, 'stderr') };
  const onWrite = (name: OutputStream, chunk: unknown, encoding?: unknown): void => {
    if (consoleDepth === 0) lines[name].add(chunk, encoding);
  };
  observeStandardStreams(registerPatch, onWrite);
  observeDescriptors(registerPatch, onWrite);
}

/**
 * Observes writes to the descriptors of stdout and stderr: by streams of redirected output, and by loggers that bypass the streams. Uses no
 * `for…of`, because the program may have replaced the array iterator.
 */
function observeDescriptors(registerPatch: RegisterPatch, onWrite: OnWrite): void {
  const binding = bindingWithoutWarning('fs');
  const observe = (name: string, observer: Observer): void => observeCalls(binding, name, registerPatch, observer, isStandard);
  // descriptor, bytes, offset, length, position, request
  observe('writeBuffer', (_self, args) =>
    createResultHandler(args[0], args[5], (stream, bytes) => {
      onWrite(stream, slice(args[1], Number(args[2]), Math.min(Number(args[3]), bytes)));
    }),
  );
  // descriptor, chunks, position, request
  observe('writeBuffers', (_self, args) =>
    createResultHandler(args[0], args[3], (stream, bytes) => {
      const chunks = args[1] as readonly Uint8Array[];
      for (let index = 0, remaining = bytes; index < chunks.length && remaining > 0; index++) {
        const { byteLength } = chunks[index]!;
        onWrite(stream, slice(chunks[index], 0, Math.min(byteLength, remaining)));
        remaining -= byteLength;
      }
    }),
  );
  // descriptor, text, position, encoding, request
  observe('writeString', (_self, args) =>
    createResultHandler(args[0], args[4], (stream, bytes) => {
      const all = Buffer.from(args[1] as string, args[3] as BufferEncoding);
      onWrite(stream, slice(all, 0, Math.min(all.byteLength, bytes)));
    }),
  );
  // descriptor or path, text, flags, mode. Writes the whole text or throws.
  observe('writeFileUtf8', (_self, args) => createResultHandler(args[0], undefined, (stream) => onWrite(stream, args[1])));
}

function isStandard(args: readonly unknown[]): boolean {
  return args[0] === 1 || args[0] === 2;
}

/**
 * Returns the handler for the result of a write. It calls `report` with the number of written bytes. Asynchronous writes (with a
 * `request`) are assumed to write everything, because their buffers may have been reused when they complete.
 */
function createResultHandler(
  descriptor: unknown,
  request: unknown,
  report: (stream: OutputStream, bytes: number) => void,
): (result: unknown) => void {
  const stream = descriptor === 1 ? 'stdout' : 'stderr';
  return (result) => report(stream, request === undefined && typeof result === 'number' ? result : Number.POSITIVE_INFINITY);
}

function slice(chunk: unknown, offset: number, length: number): Uint8Array {
  const { buffer, byteOffset } = chunk as Uint8Array;
  return new Uint8Array(buffer, byteOffset + offset, length);
}

/**
 * Observes writes to process.stdout and process.stderr, unless these are files.
 * Calls `onWrite` before each chunk is written. Starts to observe a stream when the program first accesses it, because accessing
 * it opens it. Files are observed by `observeDescriptors`, because their streams write to the descriptor immediately.
 */
function observeStandardStreams(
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
