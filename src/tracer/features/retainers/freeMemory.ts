// Says how much more memory this process and its children can take before the system kills one of them.

import { dirname } from 'node:path';
import { attempt } from '../../../model/attempt.ts';
import { readFileSync } from '../../base/originalFs.ts';

// Captured at startup, because the program may replace it.
const { availableMemory } = process;

/** The files of the memory controller, in the two versions of Linux's control groups. */
const hierarchies = [
  { line: /^0::(\/.*)$/m, root: '/sys/fs/cgroup', limit: 'memory.max', used: 'memory.current', cache: /^inactive_file (\d+)/m },
  {
    line: /^\d+:memory:(\/.*)$/m,
    root: '/sys/fs/cgroup/memory',
    limit: 'memory.limit_in_bytes',
    used: 'memory.usage_in_bytes',
    cache: /^total_inactive_file (\d+)/m,
  },
] as const;

/** On Linux, Node.js knows only the limit of the innermost control group. A group around it, or the machine, can have less memory left. */
export function freeMemoryBytes(read: (path: string) => string = readOrEmpty): number {
  const ofMachine = /^MemAvailable:\s*(\d+)/m.exec(read('/proc/meminfo'));
  if (ofMachine === null) return availableMemory();
  const free = [Number(ofMachine[1]) * 1024];
  const groups = read('/proc/self/cgroup');
  for (const { line, root, limit, used, cache } of hierarchies) {
    for (let group = line.exec(groups)?.[1]; group !== undefined; group = group === '/' ? undefined : dirname(group)) {
      const folder = group === '/' ? root : root + group;
      // The system drops cached files before it kills a process.
      const cached = Number(cache.exec(read(`${folder}/memory.stat`))?.[1] ?? 0);
      free.push(Number.parseInt(read(`${folder}/${limit}`), 10) - Number(read(`${folder}/${used}`)) + cached);
    }
  }
  return Math.min(...free.filter((bytes) => !Number.isNaN(bytes)));
}

function readOrEmpty(path: string): string {
  return attempt(() => readFileSync(path, 'utf8')) ?? '';
}
