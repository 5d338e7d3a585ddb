// Says whether a signal is certain to end a process, so that a second copy of it can do no harm.

import { existsSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { listenerFileName } from '../../model/contract/launch.ts';
import { listSegments } from '../runFolder/runFolder.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** False if that is not known. `folder` is that of the process's run. */
export function isFatalFor(pid: number, signal: NodeJS.Signals, folder: string): boolean {
  const caught = /^SigCgt:\s*(\w+)/m.exec(valueOrNull(() => readFileSync(`/proc/${pid}/status`, 'latin1')) ?? '')?.[1];
  if (caught !== undefined && ((BigInt(`0x${caught}`) >> BigInt(constants.signals[signal] - 1)) & 1n) === 0n) return true;
  // Node.js always catches these two, to restore the terminal. Only the tracer knows whether the program listens too.
  if (signal !== 'SIGINT' && signal !== 'SIGTERM') return false;
  const isTraced = valueOrNull(() => listSegments(folder).some((segment) => segment.pid === pid)) === true;
  return isTraced && !existsSync(join(folder, listenerFileName(pid, signal)));
}
