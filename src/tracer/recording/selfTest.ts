// Checks that the native addon does what recording relies on, before a record is entrusted to it.

import { constants } from 'node:fs';
import { readSync } from '../base/originalFs.ts';
import { removeUnobserved } from '../base/removeUnobserved.ts';
import type { Addon } from './mapping.ts';

const pageBytes = 65536;
const functions: readonly (keyof Addon)[] = [
  'close',
  'reserve',
  'map',
  'unmap',
  'countTurns',
  'startTicks',
  'startWatchdog',
  'wakeWatchdog',
  'takeSamples',
  'takeTickSamples',
];
/** The codes of the errors that the addon throws if the system refuses a call. */
const systemErrors: readonly unknown[] = ['open', 'reserve', 'map'];

/**
 * A full disk, or a file system without mapping, is no failure: recording handles both. Never throws.
 * @param path - of a file that is created and deleted
 */
export function passesSelfTest(addon: Addon, path: string): boolean {
  if (!functions.every((name) => typeof addon[name] === 'function')) return false;
  try {
    const descriptor = addon.open(path, constants.O_RDWR | constants.O_CREAT | constants.O_EXCL);
    try {
      // Now, so that a killed process leaves no file.
      remove(path);
      return storesReachFile(addon, descriptor);
    } finally {
      addon.close(descriptor);
    }
  } catch (error) {
    return systemErrors.includes((error as NodeJS.ErrnoException).code);
  }
}

/** Whether a store is in the file at once, also after the window was replaced, and no longer after it was unmapped. */
function storesReachFile(addon: Addon, descriptor: number): boolean {
  const memory = addon.reserve(2 * pageBytes);
  const bytes = new Uint8Array(memory);
  const read = new Uint8Array(1);
  const isStored = (value: number): boolean => {
    bytes[0] = value;
    return readSync(descriptor, read, 0, 1, 0) === 1 && read[0] === value;
  };
  try {
    addon.map(memory, descriptor, 0, pageBytes);
    if (!isStored(1)) return false;
    addon.map(memory, descriptor, 0, pageBytes);
    if (bytes[0] !== 1 || !isStored(2)) return false;
  } finally {
    addon.unmap(memory);
  }
  return !isStored(3);
}

function remove(path: string): void {
  try {
    removeUnobserved(path);
  } catch {
    // The file is deleted with the folder of the run.
  }
}
