// Reads parts of files. Opens the file for each part, so that nothing has to be closed later.

import { closeSync, constants, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { TraceFormatError } from '../../model/errors.ts';
import type { ByteSource } from '../../model/stored/byteSource.ts';

/**
 * @throws the Node.js system error if the file can't be read, also from `read`; TraceFormatError if it is a pipe or device, which could block or
 * never end
 */
export function openSource(file: FileToRead): ByteSource {
  const stats = typeof file === 'number' ? fstatSync(file) : statSync(file);
  if (!stats.isFile()) throw new TraceFormatError('TRACE_NOT_A_TRACE', 'expected a file, found a pipe or device');
  return { size: stats.size, read: (from, length) => readPart(file, from, length) };
}

/**
 * For a file that another process may replace: its size and its bytes are those of one version, until `use` returns.
 * @throws like {@link openSource}
 */
export function withSource<Result>(path: string, use: (source: ByteSource) => Result): Result {
  // Opening a pipe would otherwise wait for a writer.
  return withDescriptor(path, (file) => use(openSource(file)), constants.O_RDONLY | constants.O_NONBLOCK);
}

/** The path of a file, or a descriptor that stays open. */
export type FileToRead = string | number;

/** Calls `use` with a descriptor of the file. @throws the Node.js system error if it can't be opened */
export function withDescriptor<Result>(file: FileToRead, use: (descriptor: number) => Result, flags: string | number = 'r'): Result {
  if (typeof file === 'number') return use(file);
  const descriptor = openSync(file, flags);
  try {
    return use(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** Returns fewer bytes if the file ends earlier. @throws the Node.js system error if the file can't be read */
export function readPart(path: FileToRead, from: number, length: number): Uint8Array {
  return withDescriptor(path, (file) => {
    // Not zeroed, which would take as long as reading.
    const bytes = Buffer.allocUnsafeSlow(length);
    let at = 0;
    for (let count = -1; count !== 0 && at < length; at += count) count = readSync(file, bytes, at, length - at, from + at);
    return bytes.subarray(0, at);
  });
}
