// Reads the number of CPU sockets, cores and hardware threads on Linux.

import type { ProcessorTopology } from '../../model/stored/machine.ts';
import type { ReadText } from './systemFiles.ts';

const folder = '/sys/devices/system/cpu/cpu0/topology';

/** Assumes that all sockets and cores are like those of the first CPU. Null if that is impossible, or the system does not report them. */
export function processorTopology(read: ReadText, cpuCount: number): ProcessorTopology | null {
  const inCore = countOf(read(`${folder}/core_cpus_list`) ?? read(`${folder}/thread_siblings_list`));
  const inSocket = countOf(read(`${folder}/package_cpus_list`) ?? read(`${folder}/core_siblings_list`));
  if (inCore === 0 || inSocket % inCore !== 0 || inSocket === 0 || cpuCount % inSocket !== 0 || cpuCount === 0) return null;
  return { sockets: cpuCount / inSocket, coresPerSocket: inSocket / inCore, threadsPerCore: inCore };
}

/** Counts the CPUs in a list such as `0-3,8-11`. Returns 0 if it is invalid. */
export function countOf(list: string | null): number {
  let count = 0;
  for (const range of list?.trim().split(',') ?? []) {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    if (first === undefined || Number(last) < Number(first)) return 0;
    count += Number(last) - Number(first) + 1;
  }
  return count;
}
