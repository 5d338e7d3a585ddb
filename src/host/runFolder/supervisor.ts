// The process that will write the end of a run and pack it. As long as it lives, a silent run is not abandoned.

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSource } from '../files/fileBytes.ts';
import { identifyProcess } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { isAlive } from './writers.ts';

/** After a pid, it names a file that contains the start time of that process. */
const suffix = '.supervisor';
const maxStartTimeBytes = 100;

/** Says that this process supervises the run. Never throws. */
export function claimRun(folder: string): void {
  const { pid, startTime } = identifyProcess(process.pid);
  // `wx` does not follow a link.
  valueOrNull(() => writeFileSync(join(folder, pid + suffix), startTime, { flag: 'wx', mode: 0o600 }));
}

/** Never throws. */
export function isSupervised(folder: string): boolean {
  const readStartTime = (name: string): string => new TextDecoder().decode(openSource(join(folder, name)).read(0, maxStartTimeBytes));
  return (valueOrNull(() => readdirSync(folder)) ?? [])
    .filter((name) => name.endsWith(suffix))
    .some((name) => valueOrNull(() => isAlive({ pid: Number.parseInt(name, 10), startTime: readStartTime(name) })));
}
