// The system counters of real programs are sampled. unit/recorded/machine.test.ts compares their values.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { maxOf } from '../../support/counterLines.ts';
import { nodes } from '../../support/nodes.ts';
import { isThorough, onlyThorough } from '../../support/thorough.ts';
import { record } from '../support/record.ts';
import { commandLine, exportLines, makeFolder, run } from '../support/runs.ts';

const isSampled = existsSync('/proc/self/schedstat');

describe.runIf(isSampled).each(nodes)('system counters under Node $version', ({ path }) => {
  it('a worker, the threads of the pool and the memory are sampled', async () => {
    const lines = exportLines((await record(['machine/sampled.cjs'], { node: path })).trace);
    const peaks = [
      ['CPU · computing', 'running'],
      ['libuv pool', 'poolBusy'],
    ].map(([lane, kind]) => maxOf(lines, lane, kind));
    expect(peaks.map((peak) => peak > 0)).toEqual([true, true]);
    expect(maxOf(lines, 'memory', 'memory')).toBeGreaterThan(10e6);
  });

  if (isThorough)
    it('counts runnable threads if there are more threads than CPUs', async () => {
      const lines = exportLines((await record(['machine/crowd.mjs'], { node: path })).trace);
      expect(maxOf(lines, 'CPU', 'runnable')).toBeGreaterThan(0.5);
    });

  if (isThorough)
    it('the trace has the size of the thread pool and the versions of Node, V8 and libuv', async () => {
      const { trace } = await record(['machine/pool.mjs'], { node: path, env: { ...process.env, UV_THREADPOOL_SIZE: '8' } });
      const lines = exportLines(trace);
      expect([maxOf(lines, 'libuv pool', 'poolBusy'), maxOf(lines, 'libuv pool', 'poolQueued')]).toEqual([8, 0]);
      const info = JSON.parse((await run(process.execPath, [commandLine, 'info', trace, '--json'])).stdout) as Record<string, unknown>;
      const version = (await run(path, ['-p', 'JSON.stringify([process.versions.node, process.versions.v8, process.versions.uv])'])).stdout;
      const [node, v8, uv] = JSON.parse(version) as string[];
      expect(info.processes).toEqual([
        { pid: expect.any(Number), node, v8, uv, threadPoolSize: 8, heapLimitBytes: expect.any(Number), tracerVersion: expect.any(String) },
      ]);
      expect(info.machines).toEqual([expect.objectContaining({ availableParallelism: expect.any(Number), cpus: expect.any(Number) })]);
      expect(info.sampler).toEqual({ everyMs: 50, end: { passes: expect.any(Number), costNs: expect.any(Number), unsampledThreads: 0 } });
    });
});

it.each<readonly [string, string]>([['full', 'mapped'], ['watch', 'buffered'], ...onlyThorough(['full', 'buffered'], ['watch', 'mapped'])])(
  'a thread samples its heap and its event loop at level %s, in %s mode',
  async (level, mode) => {
    const file = join(makeFolder(), 'sleeps.mjs');
    writeFileSync(file, 'for (let round = 0; round < 8; round++) await new Promise((resolve) => setTimeout(resolve, 40));');
    const lines = exportLines((await record(['--level', level, '--write-mode', mode, file], { node: process.execPath })).trace);
    const kinds = lines.filter(({ type }) => type === 'counter').map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(['heap', 'eventLoop']));
  },
);
