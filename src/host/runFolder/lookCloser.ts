// Requests a closer look of a running recording: its threads check a file in the run's folder when they continue after an event.

import { lutimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lookFileName } from '../../model/contract/levels.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { temporaryPathOf } from '../../ownFiles/ownNames.ts';
import { replaceFile } from '../system/fileEntries.ts';

/**
 * Takes effect within a tenth of a second, in an idle thread with its next event. Replaces an earlier request, so a duration of 0 ends it.
 * @throws the Node.js system error if the folder is not writable
 */
export function lookCloser(folder: string, durationNs: number): void {
  const part = temporaryPathOf(join(folder, lookFileName));
  const until = new Date(Date.now() + durationNs / 1e6);
  // Neither `wx` nor the rename follows a link: the folder may have come from another machine.
  writeFileSync(part, '', { flag: 'wx' });
  try {
    lutimesSync(part, until, until);
    replaceFile(part, join(folder, lookFileName));
  } finally {
    removeOwn(part);
  }
}
