// Loading time, memory, frame times and query times of the page that `run --html` writes, in a browser.
//
// BENCH_EVENTS: approximate number of records in the trace, 1,000,000 by default. BENCH_TRACE: path of an existing trace to use instead.
// BENCH_ONLY: `loading` or `using`. BENCH_BASE: a commit or a built checkout, which records its own trace and loads it in the same rounds.
// BENCH_RATIO: the pixel ratio of the screen, 1 by default.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { clockOf, indexClocks } from '../../src/analysis/clocks/clocks.ts';
import { readRun } from '../../src/model/stored/recordedRun.ts';
import { replay } from '../../src/replay/replay.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { type Figures, inTurns } from './compareRounds.ts';
import { type SharpPaint, timeUntilSharp } from './paintLatency.ts';
import { rounds, selected } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';
import { launchBrowser, openTimeline, pageSize, type TimelinePage } from './timelinePage.ts';
import { makeMix } from './workloads/makeMix.ts';

const events = Number(process.env.BENCH_EVENTS ?? 1e6);
const isLarge = events >= 5e6;
const name = (what: string): string => `opening/${what} ${isLarge ? '10 M' : '1 M'}`;
const targets = isLarge
  ? { firstFrameMs: 500, indexedMs: 6_000, workerMb: 400, scriptMs: 8, sharpMs: 100, searchMs: 50, clockMs: 1 }
  : { firstFrameMs: 250, indexedMs: 1_000, workerMb: 45, scriptMs: 4, sharpMs: 50, searchMs: 10, clockMs: 0.2 };

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const browser = await launchBrowser();
  try {
    const parts = selected(['loading', 'using']);
    const own = exportMix(root, join(folder, 'own'));
    const results: BenchmarkResult[] = [];
    if (parts.includes('loading')) {
      const base = process.env.BENCH_BASE === undefined ? [] : [exportMix(referenceBuild(), join(folder, 'base'))];
      results.push(...(await measureLoading(browser, [own, ...base])));
    }
    if (parts.includes('using')) {
      const moving = await openTimeline(browser, own.page);
      results.push(...(await measureMoving(moving)), ...(await measureQueries(moving)), measureClock(own.trace));
    }
    return results;
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
}

export interface Exported {
  readonly trace: string;
  readonly page: string;
  readonly exportMs: number;
}

/** Records a trace unless one is given. An earlier build may not read that of a later one. */
export function exportMix(build: string, folder: string, given: string | undefined = process.env.BENCH_TRACE): Exported {
  const cli = (...args: readonly string[]): unknown => execFileSync(process.execPath, [join(build, 'dist/cli.cjs'), ...args]);
  const [trace, page] = [given ?? join(folder, 'mix.ctrace'), join(folder, 'mix.html')];
  mkdirSync(folder);
  if (given === undefined) cli('run', '--quiet', '--level', 'full', '--out', trace, makeMix(folder), String(events));
  const startMs = performance.now();
  cli('export', trace, '--format', 'html', '-o', page);
  return { trace, page, exportMs: performance.now() - startMs };
}

/** @param pages - that of this build, then that of the base. They take turns to go first. */
async function measureLoading(browser: Browser, pages: readonly Exported[]): Promise<readonly BenchmarkResult[]> {
  const opened = await inTurns(pages, rounds, async ({ page }) => measureOpening(await openTimeline(browser, page)));
  const [own, base = []] = pages.map((exported, build) => openingResults(opened[build], exported));
  const ofBase = base.map(({ target: _target, ...result }) => ({ ...result, name: `${result.name}, base` }));
  return own.flatMap((result, at) => [result, ...ofBase.slice(at, at + 1)]);
}

interface Opened {
  readonly firstFrameMs: number;
  readonly sharpMs: number;
  readonly indexedMs: number;
  readonly findingsMs: number;
  readonly storyMs: number;
  readonly workerMb: number;
  readonly pageMb: number;
}

export async function measureOpening(timeline: TimelinePage): Promise<Opened> {
  await timeline.ask('whenComplete');
  await timeline.ask('search', 'order', 100);
  const { sinceOpeningMs } = await timeline.ask('statistics', null);
  const storyMs = (await timeline.ask('runStory')).sinceOpeningMs;
  const findingsMs = await timeline.findingsMs();
  const { page, worker } = await timeline.memory();
  await timeline.close();
  return {
    firstFrameMs: timeline.firstFrameMs,
    sharpMs: timeline.firstSharpMs,
    indexedMs: sinceOpeningMs,
    findingsMs,
    storyMs,
    workerMb: worker / 1e6,
    pageMb: page / 1e6,
  };
}

function openingResults(opened: readonly Opened[], { page, exportMs }: Exported): readonly BenchmarkResult[] {
  const of = (part: keyof Opened): number[] => opened.map((each) => each[part]);
  const note = `a page of ${(statSync(page).size / 1e6).toFixed(1)} MB`;
  return [
    createResult(name('first frame'), 'ms', of('firstFrameMs'), { target: targets.firstFrameMs, note }),
    createResult(name('first sharp frame'), 'ms', of('sharpMs'), { note: 'with a tile from the worker' }),
    createResult(name('indexed'), 'ms', of('indexedMs'), { target: targets.indexedMs, note: 'until search and statistics have responded' }),
    createResult(name('findings shown'), 'ms', of('findingsMs')),
    createResult(name('findings and story'), 'ms', of('storyMs'), { note: 'computed again by the worker' }),
    createResult(name('memory of the worker'), 'MB', of('workerMb'), { target: targets.workerMb }),
    createResult(name('memory of the page'), 'MB', of('pageMb'), { target: 150 }),
    createResult(name('export'), 'ms', [exportMs]),
  ];
}

/** Waits for the analyses, and warms up the code of the page. */
export async function prepareMoves(timeline: TimelinePage): Promise<TimelinePage> {
  const { page } = timeline;
  await timeline.ask('whenComplete');
  await timeline.ask('runStory');
  await page.waitForTimeout(500);
  await page.mouse.move(pageSize.width / 2, pageSize.height / 2);
  await moveByKeys(page, 1);
  return timeline;
}

export async function measureMoves(timeline: TimelinePage, turns: number): Promise<Figures> {
  const { page } = timeline;
  await page.keyboard.press('0');
  const { frames, scripts } = await timeline.watch(async () => {
    await moveByKeys(page, turns);
    await moveByWheel(page, turns);
  });
  const { inward, back } = await zoomInSteps(timeline, turns);
  return {
    'script per frame p95': percentile(scripts, 0.95),
    'frame p50': percentile(frames, 0.5),
    'frame p95': percentile(frames, 0.95),
    'all the moves': frames.reduce((sum, frame) => sum + frame, 0),
    'sharp after a zoom p50': percentile(inward, 0.5),
    'sharp after a zoom p95': percentile(inward, 0.95),
    'sharp on the way back p50': percentile(back, 0.5),
  };
}

async function measureMoving(timeline: TimelinePage): Promise<readonly BenchmarkResult[]> {
  const limits: Figures = { 'script per frame p95': targets.scriptMs, 'frame p95': 33, 'sharp after a zoom p95': targets.sharpMs };
  const figures = await measureMoves(await prepareMoves(timeline), 2);
  return Object.entries(figures).map(([figure, ms]) => createResult(name(figure), 'ms', [ms], { target: limits[figure] }));
}

async function measureQueries({ ask }: TimelinePage): Promise<readonly BenchmarkResult[]> {
  const searches = await times(
    ['user', 'job', 'order', 'fetchPage', 'rank image', 'lane:service again', 'job 500', 'nothing of this name'],
    async (query) => (await ask('search', query, 100)).tookMs,
  );
  const selections = await times(
    Array.from({ length: 60 }, (_, at) => ({ kind: 'event', index: Math.floor((at * events) / 120) + 17 })),
    async (selection) => (await ask('detail', selection)).tookMs + (await ask('causes', selection)).tookMs,
  );
  return [
    createResult(name('search p95'), 'ms', [percentile(searches, 0.95)], { target: targets.searchMs }),
    createResult(name('selection p95'), 'ms', [percentile(selections, 0.95)], { note: 'details and causes of an event' }),
  ];
}

/** Measures vector clocks of events in Node, because the worker of the page computes them only as a part of the details. */
function measureClock(file: string): BenchmarkResult {
  const { manifest, threads } = readRun(readFileSync(file));
  const index = indexClocks(replay(manifest, threads));
  const { count } = index.trace.events;
  const took = Array.from({ length: 2_000 }, (_, at) => {
    const start = performance.now();
    clockOf(index, Math.floor((at * count) / 2_000));
    return performance.now() - start;
  });
  return createResult(name('clock p99'), 'ms', [percentile(took, 0.99)], { target: targets.clockMs });
}

type Page = TimelinePage['page'];

async function moveByKeys(page: Page, turns: number): Promise<void> {
  for (let turn = 0; turn < turns; turn++) {
    for (const [key, presses] of [
      ['w', 20],
      ['d', 25],
      ['a', 25],
      ['s', 20],
    ] as const)
      for (let press = 0; press < presses; press++) await page.keyboard.press(key);
  }
}

async function moveByWheel(page: Page, turns: number): Promise<void> {
  for (let turn = 0; turn < turns; turn++) {
    for (const [modifier, byY, steps] of [
      ['Control', -60, 20],
      ['Shift', 80, 25],
      ['', 60, 10],
      ['', -60, 10],
      ['Control', 60, 20],
    ] as const) {
      if (modifier !== '') await page.keyboard.down(modifier);
      for (let step = 0; step < steps; step++) await page.mouse.wheel(0, byY);
      if (modifier !== '') await page.keyboard.up(modifier);
    }
  }
}

/** As parts of the page's width. Each is far from the one before it, so that zooming in finds no tile in the cache. */
const zoomPlaces = [0.9, 0.4, 0.8, 0.3];
const stepsOfZoom = 6;

/** Returns the time until each step was sharp. The way back is kept apart, because it can reuse tiles. */
async function zoomInSteps(timeline: TimelinePage, turns: number): Promise<Record<'inward' | 'back', readonly number[]>> {
  const { page } = timeline;
  const inward: number[] = [];
  const back: number[] = [];
  for (let turn = 0; turn < turns; turn++)
    for (const place of zoomPlaces) {
      await page.keyboard.press('0');
      await page.mouse.move(pageSize.width * place, pageSize.height / 2);
      // The tile of the first step is so wide that the previous place may have fetched it.
      await zoomOneStep(timeline, 'w');
      for (let step = 1; step < stepsOfZoom; step++) inward.push(await zoomOneStep(timeline, 'w'));
      for (let step = 0; step < stepsOfZoom; step++) back.push(await zoomOneStep(timeline, 's'));
    }
  await page.mouse.move(pageSize.width / 2, pageSize.height / 2);
  return { inward, back };
}

/** Waits until the worker is idle, presses `key` four times, and returns the time from the last press until the view is sharp. */
async function zoomOneStep({ page, ask }: TimelinePage, key: string): Promise<number> {
  await ask('overview');
  for (let press = 0; press < 3; press++) await page.keyboard.press(key);
  const sinceMs = await page.evaluate(() => performance.now());
  await page.keyboard.press(key);
  return timeUntilSharp(() => page.evaluate(readSharpPaints), sinceMs);
}

/** Runs in the page. */
function readSharpPaints(): readonly SharpPaint[] {
  return performance.getEntriesByName('timeline sharp').map(({ startTime, duration }) => ({ startTime, duration }));
}

async function times<Item>(items: readonly Item[], measure: (item: Item) => Promise<number>): Promise<readonly number[]> {
  const measured: number[] = [];
  // Warm up: the first queries build indexes that the others use.
  for (const item of items.slice(0, 2)) await measure(item);
  for (const item of items.slice(2)) measured.push(await measure(item));
  return measured;
}
