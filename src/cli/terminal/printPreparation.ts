// Prints the progress of a first run with `--deep`. It prints whole lines and erases nothing, because the program writes to the same terminal.

import { watchPreparation } from '../../host/runFolder/watchPreparation.ts';
import { formatQuantity } from '../../text/format.ts';
import { printNotice } from './warnings.ts';

/** The first line comes after two seconds of work, so that a few new files print nothing. */
const firstSecond = 2;
const secondsPerLine = 4;

/** @returns a function that stops it */
export function printPreparation(folder: string, print: (line: string) => void = printNotice): () => void {
  let seconds = 0;
  return watchPreparation(folder, (progress) => {
    if (progress === null) return;
    seconds++;
    if (seconds === firstSecond) print('preparing packages for --deep; later runs take them from the cache');
    if (seconds % secondsPerLine === firstSecond) print(`${formatQuantity(progress.files, 'file')} so far, now in ${progress.packageName}`);
  });
}
