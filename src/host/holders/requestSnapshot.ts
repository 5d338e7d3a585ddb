// Asks running processes of a run for a heap snapshot, which says who holds the promises that their calls wait for.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { snapshotRequestName, snapshotSignal, takenSuffix } from '../../model/contract/holders.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { liveWriters } from '../runFolder/writers.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** A process starts at once, unless its event loop is blocked or it can't take a snapshot. */
const maxStartMs = 1000;
const maxMs = 180_000;
const pollMs = 20;

/** Resolves when the holders are in the records of those processes that can tell them. Never rejects. */
export async function requestSnapshots(folder: string, pids: readonly number[]): Promise<void> {
  const running = valueOrNull(() => liveWriters(folder)) ?? [];
  await Promise.all(running.filter((pid) => pids.includes(pid)).map((pid) => request(join(folder, snapshotRequestName(pid)), pid)));
}

async function request(file: string, pid: number): Promise<void> {
  // `wx` does not follow a link.
  valueOrNull(() => writeFileSync(file, '', { flag: 'wx' }));
  // Windows has no such signal, so this throws there.
  if (valueOrNull(() => process.kill(pid, snapshotSignal)) !== null) {
    const startMs = performance.now();
    const isWaiting = (path: string, limitMs: number): boolean => existsSync(path) && performance.now() - startMs < limitMs;
    while (isWaiting(file, maxStartMs) || (isWaiting(file + takenSuffix, maxMs) && valueOrNull(() => process.kill(pid, 0)) !== null))
      await sleep(pollMs);
  }
  valueOrNull(() => removeOwn(file));
}
