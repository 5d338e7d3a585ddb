// Reads and writes the files of the cache folder. The program executes their contents, so no other user may be able to write them.

import type { Stats } from 'node:fs';
import { isWritableOnlyBy } from '../../model/contract/fileModes.ts';
import { removeOwnFile } from '../../ownFiles/ownFiles.ts';
import { temporaryPathOf } from '../../ownFiles/ownNames.ts';
import { fstatUnobserved } from '../base/fstatUnobserved.ts';
import { closeSync, openSync, readSync, renameSync, writeSync } from '../base/originalFs.ts';
import { openUntrusted } from '../recording/openUntrusted.ts';

/** @throws Error if the file belongs to another user or can be written by others; the Node.js system error if it can't be read */
export function readCacheFile<T>(file: string, read: (descriptor: number, status: Stats) => T): T {
  const descriptor = openUntrusted(file);
  try {
    const status = fstatUnobserved(descriptor);
    if (!isWritableOnlyBy(process.geteuid?.(), status)) throw new Error('Other users can write this file.');
    return read(descriptor, status);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Lets `write` create a temporary file, and renames it, so that other processes never read an incomplete one. Never throws.
 * Does not create the folder: the launcher has, and has checked who can write it.
 */
export function writeCacheFile(file: string, write: (temporary: string) => void): void {
  try {
    const temporary = temporaryPathOf(file);
    try {
      write(temporary);
      renameSync(temporary, file);
    } catch {
      // Otherwise each start would take the rest of an almost full disk.
      removeOwnFile(temporary);
    }
  } catch {
    // Without the file, the next run does the work again.
  }
}

/** Not `writeFileSync`: for a buffer, it calls functions of `node:fs` that the program may have replaced. */
export function writeParts(file: string, parts: readonly Buffer[]): void {
  const descriptor = openSync(file, 'wx', 0o600);
  try {
    for (let at = 0; at < parts.length; at++) writeSync(descriptor, parts[at]!);
  } finally {
    closeSync(descriptor);
  }
}

/** Fills `bytes`. @throws Error if the file ends before */
export function readExactly(descriptor: number, bytes: Buffer): Buffer {
  for (let at = 0, count = 0; at < bytes.length; at += count) {
    count = readSync(descriptor, bytes, at, bytes.length - at, null);
    if (count === 0) throw new Error('The file is too short.');
  }
  return bytes;
}
