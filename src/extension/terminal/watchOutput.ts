// Detects the first output to a terminal without reading it, so that the program keeps the terminal as its standard output.

import { fstatSync, futimesSync, writeSync } from 'node:fs';
import { valueOrNull } from '../../host/valueOrNull.ts';

const resetColors = '\u001b[0m';

/**
 * Returns a function that checks whether any process has written to the terminal since this call. It uses the modification time of the
 * device. Where writing does not change that time, as on Windows, the function always returns true.
 */
export function watchOutput(descriptor: number): () => boolean {
  const hasOutput = (): boolean => fstatSync(descriptor).mtimeMs !== 0;
  try {
    futimesSync(descriptor, 0, 0);
    writeSync(descriptor, resetColors);
    if (!hasOutput()) return () => true;
    futimesSync(descriptor, 0, 0);
  } catch {
    return () => true;
  }
  // It throws once the terminal is closed.
  return () => valueOrNull(hasOutput) ?? false;
}
