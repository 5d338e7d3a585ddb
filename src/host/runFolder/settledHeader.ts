// Reads a header of a segment that its thread may be changing.

import { readSync } from 'node:fs';
import { frameHeaderBytes } from '../../model/stored/segment.ts';

/** A frame is closed after fewer changes. */
const maxAttempts = 1 << 17;

/**
 * Returns the eight bytes of a header, or fewer if the file ends earlier. The system copies them in no particular order, so one read
 * can mix two states, such as an old length with the mark of a closed frame. They are therefore read until two reads agree.
 * The records of a frame must be read after its header.
 * @param read - returns the number of bytes that it has put into `bytes`
 */
export function readSettled(read: (bytes: Uint8Array) => number): Uint8Array {
  const bytes = new Uint8Array(frameHeaderBytes);
  const again = new Uint8Array(frameHeaderBytes);
  let length = read(bytes);
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const next = read(again);
    if (next === length && again.every((byte, at) => byte === bytes[at])) return bytes.subarray(0, length);
    bytes.set(again);
    length = next;
  }
  return new Uint8Array();
}

/** See {@link readSettled}. @throws the Node.js system error if the file can't be read */
export function readHeaderAt(file: number, at: number): Uint8Array {
  return readSettled((bytes) => readSync(file, bytes, 0, bytes.length, at));
}
