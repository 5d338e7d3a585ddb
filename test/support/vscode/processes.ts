// Finds the processes that a VS Code server has started.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { descendantsOf } from '../../../src/host/system/processes.ts';
import type { Server } from './server.ts';

/** Returns the descendants of the server whose command line contains all of `texts`. */
export function findProcesses(server: Server, ...texts: readonly string[]): readonly number[] {
  const pids = descendantsOf(server.pid).map(({ pid }) => pid);
  return pids.filter((pid) => texts.every((text) => commandOf(pid).includes(text)));
}

/** Prefers /proc, because `ps` may be missing. */
function commandOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch {
    return spawnSync('ps', ['-o', 'args=', '-ww', '-p', String(pid)], { encoding: 'utf8' }).stdout ?? '';
  }
}
