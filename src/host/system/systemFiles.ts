// Reads the text files in which the system describes itself, such as those in `/proc` and `/sys`.

import { closeSync, openSync, readSync } from 'node:fs';

/** Returns the text of a file; null if it can't be read. */
export type ReadText = (path: string) => string | null;

/** Only the start of longer files is read. `/proc/cpuinfo` repeats its lines for each CPU, and the kernel generates them slowly. */
const maxBytes = 16_384;

export function readText(path: string): string | null {
  try {
    const file = openSync(path, 'r');
    try {
      const bytes = Buffer.alloc(maxBytes);
      return bytes.toString('utf8', 0, readSync(file, bytes, 0, maxBytes, 0));
    } finally {
      closeSync(file);
    }
  } catch {
    return null;
  }
}
