// Records console calls and other output to stdout and stderr as marks, each line once.

import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import { apply, defineProperty } from '../../base/intrinsics.ts';
import { intercept, type Method, observe, printAs, withPropertiesOf } from '../../base/patch.ts';
import { symbolOf } from '../../base/properties.ts';
import { lowerLimit, raiseLimit } from '../../base/stackTraceLimit.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { OutputLines, type OutputStream, visibleStart } from './outputLines.ts';

type Report = (self: unknown, chunk: unknown, encoding: unknown) => void;

export const output: Feature = { name: 'output', level: 'watch', start: installOutputMarks };

/**
 * Takes console lines from the internal method to which the console passes its formatted text, so that `console.log` itself needs no
 * patch. Observes other output at the streams, or at the descriptors if it bypasses them.
 */
function installOutputMarks({ recorder, contract }: Tracer): Listening | undefined {
  if (!contract.recordsOutput) return undefined;
  let consoleDepth = 0;
  const writeMethod = symbolOf(console, 'kWriteToConsole');
  if (writeMethod !== undefined) {
    intercept(console, writeMethod, (write, self, args) => {
      guarded('output', () => recorder.mark(codeOf(markKinds, 'console'), visibleStart(String(args[1]))));
      consoleDepth++;
      try {
        return apply(write, self, args);
      } finally {
        consoleDepth--;
      }
    });
  }
  const lines = { stdout: new OutputLines(recorder, 'stdout'), stderr: new OutputLines(recorder, 'stderr') };
  const onWrite = (name: OutputStream, chunk: unknown, encoding?: unknown): void => {
    if (consoleDepth === 0) lines[name].add(chunk, encoding);
  };
  observeStandardStreams(onWrite);
  return { descriptorWritten: onWrite };
}

/**
 * Observes writes to process.stdout and process.stderr, unless these are files.
 * Calls `onWrite` before each chunk is written. Starts to observe a stream when the program first accesses it, because accessing
 * it opens it. Files are reported by `descriptorWritten`, because their streams write to the descriptor immediately.
 */
function observeStandardStreams(onWrite: (name: OutputStream, chunk: unknown, encoding: unknown) => void): void {
  const streams: Partial<Record<OutputStream, unknown>> = {};
  const patched = new Set<object>();
  const report: Report = (self, chunk, encoding) => {
    if (self === streams.stdout || self === streams.stderr)
      guarded('output', () => onWrite(self === streams.stdout ? 'stdout' : 'stderr', chunk, encoding));
  };
  for (const name of ['stdout', 'stderr'] as const) {
    whenOpened(name, (stream) => {
      if (Reflect.get(stream, '_type') === 'fs') return;
      streams[name] = stream;
      const prototype: object | null = Reflect.getPrototypeOf(stream);
      if (prototype === null || patched.has(prototype)) return;
      patched.add(prototype);
      observeWrites(prototype, report);
    });
  }
}

/** Wraps the accessor that opens the stream at its first use, and calls `act` with each stream that it returns. */
function whenOpened(name: OutputStream, act: (stream: object) => void): void {
  const property = Object.getOwnPropertyDescriptor(process, name);
  let opened: unknown;
  observe('output', property, 'get', {
    after(_self, _args, stream) {
      if (stream === opened) return;
      opened = stream;
      act(stream as object);
    },
  });
  if (property !== undefined) defineProperty(process, name, property);
}

/**
 * Patches `write` on the prototype, for all streams of the class. Some loggers compare a stream's `write` with that of
 * `constructor.prototype`, and use a fallback if they differ. An inherited `write` is looked up at each call, because the program may
 * replace it later.
 */
function observeWrites(prototype: object, report: Report): void {
  const property = Reflect.getOwnPropertyDescriptor(prototype, 'write');
  const parent = Reflect.getPrototypeOf(prototype) ?? prototype;
  const original: unknown = Reflect.get(prototype, 'write');
  if (typeof original !== 'function') return;
  // Not a proxy: if the stream is a pipe, this runs for each write to any socket.
  function replacement(this: unknown, ...args: unknown[]): unknown {
    report(this, args[0], args[1]);
    const write = property === undefined ? (parent as { write: Method }).write : original;
    const limit = raiseLimit();
    try {
      return apply(write as Method, this, args);
    } finally {
      lowerLimit(limit);
    }
  }
  // A base class may keep the original, so each needs a `prototype` whose `constructor` refers back to it.
  const { prototype: own } = replacement;
  withPropertiesOf(original, replacement).prototype = own;
  printAs(replacement, original);
  Reflect.defineProperty(prototype, 'write', { configurable: true, enumerable: true, writable: true, ...property, value: replacement });
}
