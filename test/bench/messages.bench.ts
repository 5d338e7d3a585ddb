// The Messages view in a browser, and the search for invariants, for twenty nodes.
//
// BENCH_MESSAGES: their number, 100,000 by default.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkInvariant } from '../../src/analysis/nodes/checkInvariants.ts';
import { graphOf } from '../../src/analysis/nodes/graphOf.ts';
import { latticeOf } from '../../src/analysis/nodes/searchCuts.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import type { Invariant } from '../../src/model/trace/nodes.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { launchBrowser, openTimeline, type TimelinePage } from './timelinePage.ts';

const commandLine = join(import.meta.dirname, '../../dist/cli.cjs');
const rounds = Number(process.env.BENCH_ROUNDS ?? 5);
const messages = Number(process.env.BENCH_MESSAGES ?? 1e5);
const name = (what: string): string => `messages/${what} ${messages}`;
const target = (value: number): object => (messages === 1e5 ? { target: value } : {});

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const [trace, file] = [join(folder, 'run.ctrace'), join(folder, 'run.html')];
  const browser = await launchBrowser();
  try {
    const program = [join(import.meta.dirname, 'workloads/gossip.mjs'), String(messages)];
    execFileSync(process.execPath, [commandLine, 'run', '--quiet', '--level', 'full', '--out', trace, '--html', file, ...program]);
    const measured = [];
    for (let round = 0; round < rounds; round++) measured.push(await measure(await openTimeline(browser, file)));
    return [
      createResult(
        name('first frame'),
        'ms',
        measured.map(({ firstMs }) => firstMs),
        target(1000),
      ),
      createResult(
        name('whole run'),
        'ms',
        measured.map(({ wholeMs }) => wholeMs),
      ),
      createResult(
        name('frame while panning and zooming, p95'),
        'ms',
        measured.map(({ frameMs }) => frameMs),
        target(33.4),
      ),
      createResult(
        name('memory of the worker'),
        'MB',
        measured.map(({ workerMb }) => workerMb),
      ),
      createResult(name('cuts'), 'k/s', searchCuts(trace), { target: 100, lessIsBetter: false }),
    ];
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
}

/** Unfolds all, and goes from the usual zoom to the whole run and back. */
async function measure({
  page,
  watch,
  memory,
  close,
}: TimelinePage): Promise<Record<'firstMs' | 'wholeMs' | 'frameMs' | 'workerMb', number>> {
  const firstMs = await (
    await page.waitForFunction(() => performance.getEntriesByName('messages first frame')[0]?.startTime, null, { timeout: 0 })
  ).jsonValue();
  await page.locator('.message-names').last().waitFor({ state: 'attached', timeout: 0 });
  const wholeMs = await page.evaluate(() => performance.now());
  await page.locator('.messages .headline', { hasText: 'nodes' }).waitFor({ timeout: 0 });
  await page.keyboard.press('Shift+F');
  await page.getByRole('button', { name: 'Fold', pressed: false }).waitFor();
  const { frames } = await watch(async () => {
    for (const [key, times] of [
      ['d', 30],
      ['s', 22],
      ['a', 10],
      ['w', 22],
    ] as const)
      for (let press = 0; press < times; press++) await page.keyboard.press(key, { delay: 30 });
  });
  const { worker } = await memory();
  await close();
  return { firstMs: firstMs!, wholeMs, frameMs: percentile(frames, 0.95), workerMb: worker / 1e6 };
}

function searchCuts(trace: string): readonly number[] {
  const lattice = latticeOf(graphOf(loadTrace(trace).trace))!;
  const holds: Invariant['holds'] = (nodes) => Object.values(nodes).filter(({ phase }) => phase === 'suspect').length < 20;
  return Array.from({ length: rounds }, () => {
    const startMs = performance.now();
    const { cuts } = checkInvariant(lattice, { name: 'someAlive', holds }, 300_000);
    return cuts / (performance.now() - startMs);
  });
}
