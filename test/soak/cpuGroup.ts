// A control group of Linux that limits the CPU time of its processes.

import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { valueOrNull } from '../../src/host/valueOrNull.ts';

const mount = '/sys/fs/cgroup';
/** With the usual 100 ms, processes would run at full speed between long pauses. */
const periodUs = 10_000;

export interface CpuGroup {
  /** Returns the arguments for `sh` that run this command in the group. */
  shellArguments(command: readonly string[]): readonly string[];
  /** Also kills the processes that are still in the group. */
  remove(): Promise<void>;
}

/** `cores` can be a fraction. @throws Error that says what the machine needs */
export function createCpuGroup(cores: number): CpuGroup {
  const isVersion1 = existsSync(join(mount, 'cpu/cpu.cfs_quota_us'));
  const folder = join(mount, isVersion1 ? 'cpu' : '', `trace-concurrency-${process.pid}`);
  const quotaUs = Math.round(cores * periodUs);
  const limits = isVersion1 ? { 'cpu.cfs_period_us': periodUs, 'cpu.cfs_quota_us': quotaUs } : { 'cpu.max': `${quotaUs} ${periodUs}` };
  try {
    mkdirSync(folder);
    // `r+` fails in an ordinary folder, where the file would limit nothing.
    for (const [name, value] of Object.entries(limits)) writeFileSync(join(folder, name), String(value), { flag: 'r+' });
  } catch (error) {
    valueOrNull(() => rmdirSync(folder));
    throw new Error(`Limiting the CPU needs root on Linux, and a writable ${mount} with the controller "cpu". ${String(error)}`);
  }
  const members = join(folder, 'cgroup.procs');
  const pids = (): readonly number[] => readFileSync(members, 'utf8').split('\n').map(Number).filter(Boolean);
  return {
    shellArguments: (command) => ['-c', 'echo $$ > "$0" && exec "$@"', members, ...command],
    async remove() {
      for (let round = 0; round < 100 && pids().length > 0; round++) {
        for (const pid of pids()) valueOrNull(() => process.kill(pid, 'SIGKILL'));
        await sleep(100);
      }
      rmdirSync(folder);
    },
  };
}
