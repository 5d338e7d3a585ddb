// Atomic file writes: the content goes to a temporary file in the same folder, which is then renamed.

import { closeSync, openSync, readSync, statSync, writeSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { temporaryPathOf } from '../../ownFiles/ownNames.ts';
import { HostError } from '../errors.ts';
import { replaceFile } from '../system/fileEntries.ts';
import { checkMayReplace, startBytes } from './outputKinds.ts';

export interface AtomicFile {
  /** @throws Error if the bytes can't be written, or are not in the file afterwards */
  write(bytes: Uint8Array): void;
  /** Renames the temporary file, if it {@link checkMayReplace may replace} what is there. `to`: another path on the same file system. */
  finish(to?: string): void;
  /** Deletes the temporary file. Has no effect after {@link finish}. */
  discard(): void;
}

/** Renaming would replace a device such as `/dev/null`, or the link `/dev/stdout`, for all programs of the machine. */
function refuseDevice(path: string): void {
  const status = statSync(path, { throwIfNoEntry: false });
  if (status === undefined || status.isDirectory() || (status.isFile() && dirname(resolve(path)) !== '/dev')) return;
  throw new Error('expected a regular file, found a device or pipe');
}

/**
 * Finds a wrong path before the content exists.
 * @param shown - the path for the error
 * @throws HostError OUTPUT_UNWRITABLE for a folder; Error for a device or pipe; the Node.js system error
 */
export function checkReplaceable(path: string, shown: string = path): void {
  refuseDevice(path);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory())
    throw new HostError('OUTPUT_UNWRITABLE', `${shown}: expected a file to write, found a folder`);
}

/**
 * @param mode - the file's permissions, which the umask can reduce
 * @param overwrites - whether the user has agreed to replace a file of any kind
 * @throws Error if `path` is a device or pipe; the Node.js system error if its folder is not writable
 */
export function openAtomicFile(path: string, mode = 0o666, overwrites = false): AtomicFile {
  refuseDevice(path);
  const temporaryPath = temporaryPathOf(join(dirname(path), `.${basename(path)}`));
  const descriptor = openSync(temporaryPath, 'wx+', mode);
  const append = createVerifiedWriter(descriptor);
  let start = '';
  let state: 'open' | 'closed' | 'gone' = 'open';
  const close = (): void => {
    if (state !== 'open') return;
    state = 'closed';
    closeSync(descriptor);
  };
  return {
    write(bytes) {
      start ||= new TextDecoder().decode(bytes.subarray(0, startBytes));
      append(bytes);
    },
    finish(to = path) {
      close();
      if (!overwrites) checkMayReplace(to, start);
      replaceFile(temporaryPath, to);
      state = 'gone';
    },
    discard() {
      close();
      if (state === 'closed') removeOwn(temporaryPath);
      state = 'gone';
    },
  };
}

/**
 * Returns a function that appends to an empty file and reads each part back. This is cheap, because the part is still in memory, and
 * the caller may delete the original afterwards.
 */
export function createVerifiedWriter(descriptor: number): (bytes: Uint8Array) => void {
  let end = 0;
  let copy = new Uint8Array(0);
  return (bytes) => {
    for (let at = 0; at < bytes.length;) at += writeSync(descriptor, bytes, at, bytes.length - at, end + at);
    if (copy.length < bytes.length) copy = new Uint8Array(bytes.length);
    const read = readSync(descriptor, copy, 0, bytes.length, end);
    if (Buffer.compare(copy.subarray(0, read), bytes) !== 0) throw new Error(`byte ${end}: the file differs from what was written`);
    end += bytes.length;
  };
}

/**
 * Writes all `parts` to `path`, which only its owner can read. If that fails, `path` is unchanged.
 * @param choosePath - called after writing; returns the final path, in the same folder
 * @returns the final path
 * @throws the Node.js system error, or the error of `parts`
 */
export function writePrivateFile(path: string, parts: Iterable<Uint8Array>, choosePath: () => string = () => path): string {
  const descriptor = openAtomicFile(path, 0o600);
  try {
    for (const part of parts) descriptor.write(part);
    const chosen = choosePath();
    descriptor.finish(chosen);
    return chosen;
  } finally {
    descriptor.discard();
  }
}
