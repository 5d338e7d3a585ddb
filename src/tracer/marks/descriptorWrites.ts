// Observes writes to the descriptors of stdout and stderr: by streams of redirected output, and by loggers that bypass the streams.

import { bindingWithoutWarning } from '../patching/bindingWithoutWarning.ts';
import { type Observer, observeCalls } from '../patching/observedCalls.ts';
import type { RegisterPatch } from '../patching/patchMethod.ts';
import type { OutputStream } from './outputLines.ts';

/** Receives each chunk that was written, or that an asynchronous call is about to write. */
type OnWrite = (name: OutputStream, chunk: unknown, encoding?: unknown) => void;

/** Uses no `for…of`, because the program may have replaced the array iterator. */
export function observeDescriptors(registerPatch: RegisterPatch, onWrite: OnWrite): void {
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
