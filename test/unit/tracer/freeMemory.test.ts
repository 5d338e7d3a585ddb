// The free memory is the least that the machine and any control group around the process have left.

import { expect, it } from 'vitest';
import { freeMemoryBytes } from '../../../src/tracer/features/retainers/freeMemory.ts';

it.each([
  ['no limit', '0::/a', { 'a/memory.max': 'max\n', 'a/memory.current': '5' }, 10_240],
  ['a container', '0::/', { 'memory.max': '900\n', 'memory.current': '500\n', 'memory.stat': 'anon 1\ninactive_file 30\n' }, 430],
  ['an outer group', '0::/a/b', { 'a/b/memory.max': 'max', 'a/memory.max': '900', 'a/memory.current': '800' }, 100],
  ['version 1', '4:memory:/docker/1', { 'memory/memory.limit_in_bytes': '900', 'memory/memory.usage_in_bytes': '700' }, 200],
])('finds the free memory with %s', (_what, groups, files, expected) => {
  const all = { ...files, '/proc/self/cgroup': `${groups}\n`, '/proc/meminfo': 'MemTotal: 99 kB\nMemAvailable:  10 kB\n' };
  expect(freeMemoryBytes((path) => all[path.replace('/sys/fs/cgroup/', '')] ?? '')).toBe(expected);
});
