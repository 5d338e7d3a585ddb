// Tells the launcher that the program listens for SIGINT or SIGTERM. Without a listener, the launcher forwards such a signal at once.

import { attempt } from '../../../model/attempt.ts';
import { listenerFileName } from '../../../model/contract/launch.ts';
import { join } from '../../base/joinPath.ts';
import { writeFileSync } from '../../base/originalFs.ts';
import type { Recorder } from '../../recording/recorder.ts';

const { pid } = process;

/**
 * Returns the function to call before a listener is added to `process`. The note stays when that listener is removed: after `once`, the
 * program may be shutting down, and a second copy of its signal would end it.
 */
export function noteSignalListeners(recorder: Recorder, folder: string): (event: unknown) => void {
  const isNoted = { SIGINT: false, SIGTERM: false };
  const note = (event: unknown): void => {
    if ((event !== 'SIGINT' && event !== 'SIGTERM') || isNoted[event]) return;
    isNoted[event] = true;
    const write = (): void => writeFileSync(join(folder, listenerFileName(pid, event)), '', { flag: 'wx', mode: 0o600 });
    attempt(() => recorder.withoutRecording(write));
  };
  // Another preload may have run first.
  for (const event of process.eventNames()) note(event);
  return note;
}
