// Facts about the process group of this process, which decide whether a signal reaches the program without being forwarded.

import { isatty } from 'node:tty';
import { readStat } from '../system/processes.ts';

/**
 * Whether this process is in the foreground group of a terminal. Ctrl+C is then sent to every process of the group, which includes the
 * program. On other platforms than Linux, assumes so if a standard stream is a terminal.
 */
export function isInForeground(): boolean {
  const stat = process.platform === 'linux' ? readStat('self') : null;
  if (stat === null) return [0, 1, 2].some((descriptor) => isatty(descriptor));
  const [, , group, , terminal, foregroundGroup] = stat;
  return terminal !== '0' && group === foregroundGroup;
}

/** Whether a child process is now in another group, as `timeout` and `setsid` are. Only Linux shows that. */
export function hasLeftGroup(pid: number | undefined): boolean {
  if (pid === undefined || process.platform !== 'linux') return false;
  const [group, ownGroup] = [readStat(pid)?.[2], readStat('self')?.[2]];
  return group !== undefined && group !== ownGroup;
}
