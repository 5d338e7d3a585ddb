// The heartbeat of a run without a launcher. It shows whether the run was abandoned, also from another container, where pids mean nothing.

import { lstatSync, readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const fileName = 'heartbeat';
export const heartbeatMs = 5000;
const abandonedAfterMs = 30_000;

/** @throws the Node.js system error, like the other functions here */
export function createHeartbeat(folder: string): void {
  writeFileSync(join(folder, fileName), '', { flag: 'wx', mode: 0o600 });
}

export function beat(folder: string): void {
  utimesSync(join(folder, fileName), new Date(), new Date());
}

export function isBeating(folder: string): boolean {
  return (ageMs(folder) ?? Infinity) < abandonedAfterMs;
}

/** The folders of this user's runs in `traces` whose heartbeat has stopped. */
export function listAbandoned(traces: string): readonly string[] {
  return readdirSync(traces, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(traces, name))
    .filter(
      (folder) =>
        (process.geteuid === undefined || lstatSync(folder).uid === process.geteuid()) && (ageMs(folder) ?? 0) >= abandonedAfterMs,
    );
}

/** Null if the run has no heartbeat. */
function ageMs(folder: string): number | null {
  const status = lstatSync(join(folder, fileName), { throwIfNoEntry: false });
  return status?.isFile() ? Date.now() - status.mtimeMs : null;
}
