// Follows how far a run with `--deep` has come with the files of packages that are not in the cache.

import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Preparation, parsePreparation, preparingFileName } from '../../model/contract/preparing.ts';
import { valueOrNull } from '../valueOrNull.ts';

const intervalMs = 1000;

/**
 * Calls `show` every second: with the progress, or with null if no file was prepared in that second. Does not keep the process alive.
 * @returns a function that stops it
 */
export function watchPreparation(folder: string, show: (progress: Preparation | null) => void): () => void {
  const path = join(folder, preparingFileName);
  let shownFiles = 0;
  const look = (): void => {
    const text = valueOrNull(() => (lstatSync(path).isFile() ? readFileSync(path, 'utf8') : null));
    const progress = parsePreparation(text ?? '');
    show(progress.isInFile || progress.files > shownFiles ? progress : null);
    shownFiles = progress.files;
  };
  const timer = setInterval(look, intervalMs).unref();
  return () => clearInterval(timer);
}
