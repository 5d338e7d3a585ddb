// Detects whether signals from the keyboard, such as Ctrl+C, reach the program without being forwarded.

import { isatty } from 'node:tty';
import { readStat } from './processes.ts';

/**
 * Whether this process is in the foreground group of a terminal. Ctrl+C is then sent to every process of the group, which includes the
 * program. On other platforms than Linux, assumes so if a standard stream is a terminal.
 */
export function isInForeground(): boolean {
  if (process.platform === 'linux') {
    const foreground = readForegroundFromProc();
    if (foreground !== null) return foreground;
  }
  return [0, 1, 2].some((descriptor) => isatty(descriptor));
}

function readForegroundFromProc(): boolean | null {
  const stat = readStat('self');
  if (stat === null) return null;
  const [, , group, , terminal, foregroundGroup] = stat;
  return terminal !== '0' && group === foregroundGroup;
}
