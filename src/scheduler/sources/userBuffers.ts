// Sockets with the option `onread`, which read into a buffer of the program.
//
// A second read would overwrite that buffer while the first one is held. So native code never learns of the buffer, and reads as it does
// for any socket. The bytes are copied into the buffer when it is their turn.

import { intercept } from '../../tracer/base/patch.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals } from '../internals.ts';
import type { Operation } from '../operations.ts';
import type { Resources } from './resources.ts';

interface ReadingHandle {
  /** Returns the buffer for the next read, if the program wants another one. */
  onread(buffer: ArrayBuffer | undefined): Uint8Array | undefined;
}

/** @param mayHold - is asked for each such socket. If it refuses, the reads of the socket run when they arrive */
export function holdUserBuffers(internals: Internals, resources: Resources, mayHold: () => boolean): void {
  const patched = new Set<object>();
  resources.onCreate((created, { traits }) => {
    const owner = traits.kind === 'data' ? findOwner(created, 'useUserBuffer') : null;
    if (owner === null || patched.has(owner)) return;
    patched.add(owner);
    intercept<ReadingHandle>(owner, 'useUserBuffer', (use, handle, args) => {
      const operation = resources.get(handle)?.operation;
      if (operation === undefined || !mayHold()) return Reflect.apply(use, handle, args);
      operation.userBuffer = args[0] as Uint8Array;
      return copyReads(internals, handle, operation);
    });
  });
}

function copyReads(internals: Internals, handle: ReadingHandle, operation: Operation): void {
  const { streamBaseState: state, kReadBytesOrError, kArrayBufferOffset } = internals.streams;
  const onread = handle.onread.bind(handle);
  handle.onread = (buffer) => {
    const length = state[kReadBytesOrError]!;
    if (length <= 0) return onread(buffer);
    readIntoUserBuffer(internals, operation, new Uint8Array(buffer!, state[kArrayBufferOffset], length), { onread });
    return undefined;
  };
}

/** Makes as many reads as the bytes need. The stream must have a buffer. */
export function readIntoUserBuffer(
  { streams }: Internals,
  stream: Pick<Operation, 'userBuffer' | 'isClosed'>,
  bytes: Uint8Array,
  handle: ReadingHandle,
): void {
  let rest = bytes;
  do {
    const buffer = stream.userBuffer!;
    const length = Math.min(rest.length, buffer.length);
    buffer.set(rest.subarray(0, length));
    streams.streamBaseState[streams.kReadBytesOrError] = length;
    stream.userBuffer = handle.onread(undefined) ?? buffer;
    rest = rest.subarray(length);
  } while (rest.length > 0 && !stream.isClosed);
}
