// Checks whether the preload can still be read. Otherwise, workers and child processes that are started with it would fail.

import { closeSync, openSync } from 'node:fs';

// Captured at startup, because the program may replace the functions of node:fs.
const file = { close: closeSync, open: openSync };

/** False if the file was deleted, or if the program has given up the right to read it (`process.setuid`). Never throws. */
export function isReadable(path: string): boolean {
  try {
    file.close(file.open(path, 'r'));
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === 'EMFILE' || code === 'ENFILE';
  }
}
