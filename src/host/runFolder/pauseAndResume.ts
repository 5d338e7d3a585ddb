// Pauses and resumes the recording of a running program: its threads check for a file in the run's folder whenever they record something.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pauseFileName } from '../../model/contract/launch.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';

/** Takes effect within a tenth of a second. @throws the Node.js system error if the folder is not writable */
export const pauseRecording = (folder: string): void => leaveRequest(join(folder, pauseFileName));

/** Creates an empty file in the folder of a run, unless it is there already. */
export function leaveRequest(path: string): void {
  try {
    // `wx` does not follow a link: the folder may have come from another machine.
    writeFileSync(path, '', { flag: 'wx' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}

/** Has no effect unless recording is paused. @throws the Node.js system error if the folder is not writable */
export function resumeRecording(folder: string): void {
  removeOwn(join(folder, pauseFileName));
}
