// System counters of real programs: CPU use, memory and the libuv thread pool.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../support/nodes.ts';
import { isThorough, onlyThorough } from '../support/thorough.ts';
import { record } from './support/record.ts';
import { commandLine, exportLines, type Line, makeFolder, run } from './support/runs.ts';

const isSampled = existsSync('/proc/self/schedstat');

interface Span {
  readonly startNs: number;
  readonly endNs: number;
}

const always: Span = { startNs: 0, endNs: Number.POSITIVE_INFINITY };

/** Returns the mean of a lane's counter within a time range, weighted by time. Ignores times without samples. */
function meanOf(lines: readonly Line[], lane: string, kind: string, within: Span = always): number {
  const ids = lines.filter((line) => line.type === 'lane' && line.name === lane).map((line) => line.id);
  let sum = 0;
  let time = 0;
  for (const line of lines) {
    if (line.type !== 'counter' || line.kind !== kind || !ids.includes(line.lane)) continue;
    const length = Math.min(within.endNs, line.endNs as number) - Math.max(within.startNs, line.startNs as number);
    if (length <= 0) continue;
    sum += (line.value as number) * length;
    time += length;
  }
  return sum / time;
}

/** Returns the longest slice of a thread without its first and last 500 ms, whose samples also cover the time outside the slice. */
function findBusyPeriod(lines: readonly Line[], thread: string): Span {
  const id = lines.find((line) => line.type === 'lane' && line.kind === 'thread' && line.name === thread)?.id;
  const slices = lines.filter((line) => line.type === 'slice' && line.thread === id) as unknown as readonly Span[];
  const longest = slices.reduce((best, slice) => (slice.endNs - slice.startNs > best.endNs - best.startNs ? slice : best));
  return { startNs: longest.startNs + 500e6, endNs: longest.endNs - 500e6 };
}

function maxOf(lines: readonly Line[], lane: string, kind: string): number {
  const ids = lines.filter((line) => line.type === 'lane' && line.name === lane).map((line) => line.id);
  return Math.max(0, ...lines.flatMap((line) => (line.kind === kind && ids.includes(line.lane) ? [line.value as number] : [])));
}

describe.runIf(isSampled).each(nodes)('system counters under Node $version', ({ path }) => {
  it('a computing thread needs the CPU more than a sleeping one', async () => {
    const lines = exportLines((await record(['machine/threads.mjs'], { node: path })).trace);
    // On a busy machine, a computing thread is runnable while it waits for a CPU.
    const cpuDemand = (thread: string, within = always): number => {
      return meanOf(lines, `CPU · ${thread}`, 'running', within) + meanOf(lines, `CPU · ${thread}`, 'runnable', within);
    };
    expect(cpuDemand('computing', findBusyPeriod(lines, 'computing'))).toBeGreaterThan(cpuDemand('sleeping'));
    expect(meanOf(lines, 'CPU · computing', 'running')).toBeGreaterThan(0);
    expect(maxOf(lines, 'memory', 'memory')).toBeGreaterThan(10e6);
  });

  if (isThorough)
    it('counts runnable threads if there are more threads than CPUs', async () => {
      const lines = exportLines((await record(['machine/crowd.mjs'], { node: path })).trace);
      expect(maxOf(lines, 'CPU', 'runnable')).toBeGreaterThan(0.5);
    });

  it('eight tasks in the libuv thread pool occupy its four threads, and four are queued', async () => {
    const { trace } = await record(['machine/pool.mjs'], { node: path });
    const lines = exportLines(trace);
    expect([maxOf(lines, 'libuv pool', 'poolBusy'), maxOf(lines, 'libuv pool', 'poolQueued')]).toEqual([4, 4]);
    for (let thread = 1; thread <= 4; thread++) {
      const lane = `libuv-worker ${thread}`;
      expect(meanOf(lines, lane, 'running') + meanOf(lines, lane, 'runnable')).toBeGreaterThan(0.3);
    }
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
