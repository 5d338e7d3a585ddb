// Measures the CPU time that no other process has wanted.

import { availableParallelism, cpus } from 'node:os';

/**
 * Returns a function for the spare milliseconds since its last call. Under a container's limit it can say too little, because it counts all
 * work of the machine against the cores of this process.
 */
export function watchSpareCpu(): () => number {
  let last = totalSpareMs();
  return () => {
    const before = last;
    last = totalSpareMs();
    return Math.max(0, last - before);
  };
}

/** From an arbitrary start. Always 0 on a system that does not tell. */
function totalSpareMs(): number {
  const cores = cpus();
  if (cores.length === 0) return 0;
  const busyMs = cores.reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
  const { user, system } = process.cpuUsage();
  const othersMs = busyMs - (user + system) / 1000;
  return performance.now() * availableParallelism() - othersMs;
}
