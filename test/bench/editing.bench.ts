// The wait from an edit of a small program until its page lists the findings, divided by the wait with the reference build.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { inTurns } from './compareRounds.ts';
import { ratios, rounds } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';
import { launchBrowser, openTimeline } from './timelinePage.ts';

/** Its finding is a lost update of `hall.booked`. */
const programAfter = (edits: number): string => `import { setTimeout } from 'node:timers/promises';
const hall: { booked: number } = { booked: ${edits} };
async function book(seats: number): Promise<void> {
  const { booked } = hall;
  await setTimeout(seats);
  hall.booked = booked + seats;
}
await Promise.all([1, 2, 3, 4].map(book));
console.log(hall.booked);`;

async function waitMs(build: string, cwd: string, browser: Browser): Promise<number> {
  const startMs = performance.now();
  execFileSync(process.execPath, [join(build, 'dist/cli.cjs'), 'run', '--html', 'page.html', 'main.mts'], { cwd, stdio: 'ignore' });
  const runMs = performance.now() - startMs;

  const timeline = await openTimeline(browser, join(cwd, 'page.html'));
  const findingsMs = await timeline.findingsMs();
  await timeline.close();
  return runMs + findingsMs;
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const builds = [root, referenceBuild()];
  const cwd = mkdtempSync(join(tmpdir(), 'trace-concurrency-editing-'));
  const browser = await launchBrowser();
  let edits = 0;
  const editAndWait = (build: string): Promise<number> => {
    writeFileSync(join(cwd, 'main.mts'), programAfter(edits++));
    return waitMs(build, cwd, browser);
  };
  try {
    // The first run of a build fills its caches.
    await inTurns(builds, 1, editAndWait);
    const [now, before] = await inTurns(builds, rounds, editAndWait);
    const note = [now, before].map((waits) => `${percentile(waits, 0.5).toFixed(0)} ms`).join(' instead of ');
    return [createResult('editing: from an edit to its findings', '×', ratios(now, before), { target: 0.75, note })];
  } finally {
    await browser.close();
    rmSync(cwd, { recursive: true });
  }
}
