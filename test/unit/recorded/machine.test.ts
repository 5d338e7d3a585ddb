// System counters of real programs: CPU use, memory and the libuv thread pool.

import { expect, it } from 'vitest';
import { exportLines, type Line } from '../../e2e/support/runs.ts';
import { always, maxOf, meanOf, type Span } from '../../support/counterLines.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';

const runOf = (file: string) => storedRun({ files: programFiles('machine', file), args: [file] });

/** Returns the longest slice of a thread without its first and last 500 ms, whose samples also cover the time outside the slice. */
function findBusyPeriod(lines: readonly Line[], thread: string): Span {
  const id = lines.find((line) => line.type === 'lane' && line.kind === 'thread' && line.name === thread)?.id;
  const slices = lines.filter((line) => line.type === 'slice' && line.thread === id) as unknown as readonly Span[];
  const longest = slices.reduce((best, slice) => (slice.endNs - slice.startNs > best.endNs - best.startNs ? slice : best));
  return { startNs: longest.startNs + 500e6, endNs: longest.endNs - 500e6 };
}

it('a computing thread needs the CPU more than a sleeping one', async () => {
  const lines = exportLines(await runOf('threads.mjs'));
  // On a busy machine, a computing thread is runnable while it waits for a CPU.
  const cpuDemand = (thread: string, within = always): number => {
    return meanOf(lines, `CPU · ${thread}`, 'running', within) + meanOf(lines, `CPU · ${thread}`, 'runnable', within);
  };
  expect(cpuDemand('computing', findBusyPeriod(lines, 'computing'))).toBeGreaterThan(cpuDemand('sleeping'));
  expect(meanOf(lines, 'CPU · computing', 'running')).toBeGreaterThan(0);
  expect(maxOf(lines, 'memory', 'memory')).toBeGreaterThan(10e6);
});

it('eight tasks in the libuv thread pool occupy its four threads, and four are queued', async () => {
  const lines = exportLines(await runOf('pool.mjs'));
  expect([maxOf(lines, 'libuv pool', 'poolBusy'), maxOf(lines, 'libuv pool', 'poolQueued')]).toEqual([4, 4]);
  for (let thread = 1; thread <= 4; thread++) {
    const lane = `libuv-worker ${thread}`;
    expect(meanOf(lines, lane, 'running') + meanOf(lines, lane, 'runnable')).toBeGreaterThan(0.3);
  }
});
