// The heartbeat of a run without a launcher. It shows whether the run was abandoned, also from another container, where pids mean nothing.

import { lstatSync, lutimesSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isWritableOnlyBy } from '../../model/contract/fileModes.ts';
import { belongsToOtherUser } from '../runFolder/runFolder.ts';
import { valueOrNull } from '../valueOrNull.ts';

const fileName = 'heartbeat';
export const heartbeatMs = 5000;
const abandonedAfterMs = 30_000;

/** @throws the Node.js system error, like the other functions here */
export function createHeartbeat(folder: string): void {
  writeFileSync(join(folder, fileName), '', { flag: 'wx', mode: 0o600 });
}

/** The heartbeats of the runs that this process supervises. No method throws. */
export class Heartbeats {
  readonly #folders = new Set<string>();
  #lastMs = 0;

  start(folder: string): void {
    this.#folders.add(folder);
    this.beat();
  }

  stop(folder: string): void {
    this.#folders.delete(folder);
  }

  beat(): void {
    this.#lastMs = performance.now();
    for (const folder of this.#folders) valueOrNull(() => lutimesSync(join(folder, fileName), new Date(), new Date()));
  }

  /** For work that blocks the timers. */
  beatIfDue(): void {
    if (performance.now() - this.#lastMs >= heartbeatMs) this.beat();
  }
}

export function isBeating(folder: string): boolean {
  return (ageMs(folder) ?? Infinity) < abandonedAfterMs;
}

/** The folders of this user's runs in `traces` whose heartbeat has stopped. */
export function listAbandoned(traces: string): readonly string[] {
  // A program that changes from root to another user takes the folder of its run along, if only root can create folders in `traces`.
  const ownsAll = process.geteuid?.() === 0 && isWritableOnlyBy(0, statSync(traces));
  return readdirSync(traces, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(traces, name))
    .filter((folder) => (ownsAll || !belongsToOtherUser(folder)) && (ageMs(folder) ?? 0) >= abandonedAfterMs);
}

/** Null if the run has no heartbeat. */
function ageMs(folder: string): number | null {
  const status = lstatSync(join(folder, fileName), { throwIfNoEntry: false });
  return status?.isFile() ? Date.now() - status.mtimeMs : null;
}
