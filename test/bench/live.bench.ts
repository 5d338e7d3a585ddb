// Latency of live timelines in VS Code: until the first lanes appear, and until each event is painted at 100,000 events per second.

import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { packExtension } from '../support/vscode/packedExtension.ts';
import { waitFor } from '../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { findChromium } from './timelinePage.ts';

const rounds = Number(process.env.BENCH_ROUNDS ?? 5);
const seconds = Number(process.env.BENCH_SECONDS ?? 10);

/** Calls an async function for four seconds. */
const shortProgram = `
const sleep = (ms) => new Promise((resume) => setTimeout(resume, ms));
async function step() { await sleep(5); }
const end = Date.now() + 4000;
while (Date.now() < end) await step();
`;

/** Calls an async function at the rate in its argument, in bursts with pauses of 5 ms. */
const busyProgram = `
const sleep = (ms) => new Promise((resume) => setTimeout(resume, ms));
async function work(n) { await null; return n; }
const start = Date.now();
for (let done = 0; Date.now() < start + ${seconds * 1000}; await sleep(5)) {
  const due = (Date.now() - start) * Number(process.argv[2]) / 1000;
  while (done < due) { await work(done); done++; }
}
`;
/** About 100,000 events per second: four events for each call of `work`, and as many for the caller. */
const callsPerSecond = 14_000;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  process.env.CHROMIUM_PATH = await findChromium();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  writeFileSync(join(folder, 'small.mjs'), shortProgram);
  writeFileSync(join(folder, 'busy.mjs'), busyProgram);
  const workbench = await openWorkbench(
    folder,
    {
      extension: packExtension(),
      settings: { 'traceConcurrency.arguments': [String(callsPerSecond)], 'traceConcurrency.node': process.execPath },
    },
    'default',
  );
  try {
    const firstLanes: number[] = [];
    for (let round = 0; round <= rounds; round++) firstLanes.push(await measureFirstLanes(workbench, folder));
    const sustained = await measureSustained(workbench, folder);
    return [
      // Ignore the first round, which also creates the first webview of the window.
      createResult('live: first record to lanes', 'ms', firstLanes.slice(1), {
        target: 300,
        note: `first of the window ${firstLanes[0].toFixed(0)}`,
      }),
      createResult('live: event to pixel, p95', 'ms', [sustained.p95Ms], { target: 100, note: sustained.note }),
    ];
  } finally {
    await workbench.stop();
    rmSync(folder, { recursive: true });
  }
}

async function run(workbench: Workbench, program: string): Promise<void> {
  await workbench.command('View: Close All Editors');
  await workbench.open(program);
  await workbench.command('Trace Concurrency: Run Current File');
}

/** Returns the milliseconds from the first record on disk until the page has painted slices. */
async function measureFirstLanes(workbench: Workbench, folder: string): Promise<number> {
  const traces = join(folder, '.trace-concurrency');
  const known = new Set(namesIn(traces));
  const recorded = watchFirstRecord(traces, known);
  await run(workbench, 'small.mjs');
  const timeline = await workbench.timeline();
  const painted = await waitFor(() => timeline.evaluate(firstFrameAt), 'the first frame');
  const tookMs = painted - (await recorded);
  await waitFor(() => namesIn(traces).filter((name) => name.endsWith('.ctrace') && !known.has(name)).length === 1, 'the program to end');
  return tookMs;
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/** Waits until a new run has written records. Returns the time in milliseconds. */
async function watchFirstRecord(traces: string, known: ReadonlySet<string>): Promise<number> {
  for (;;) {
    for (const run of namesIn(traces)) {
      if (known.has(run)) continue;
      const written = namesIn(join(traces, run)).some(
        (name) => name.endsWith('.segment') && (statSync(join(traces, run, name), { throwIfNoEntry: false })?.size ?? 0) > 0,
      );
      if (written) return Date.now();
    }
    await new Promise((resume) => setTimeout(resume, 5));
  }
}

/** Runs in the page. */
function firstFrameAt(): number | null {
  const [mark] = performance.getEntriesByName('timeline first frame');
  return mark === undefined ? null : performance.timeOrigin + mark.startTime;
}

/** Duration of the run on screen, and the wall-clock time of the paint. */
type Paint = readonly [durationNs: number, atMs: number];

async function measureSustained(workbench: Workbench, folder: string): Promise<{ readonly p95Ms: number; readonly note: string }> {
  const traces = join(folder, '.trace-concurrency');
  const known = new Set(namesIn(traces));
  await run(workbench, 'busy.mjs');
  const timeline = await workbench.timeline();
  await timeline.evaluate(notePaints);
  const name = await waitFor(
    () => namesIn(traces).find((each) => each.endsWith('.ctrace') && !known.has(each)),
    'the trace',
    (seconds + 60) * 1000,
  );
  const { trace } = loadTrace(join(traces, name));
  const startMs = Date.parse(trace.header.startedAt);
  const paints = await readPaints(timeline);
  const latencies = latenciesOf(paints.map(([durationNs, atMs]) => [durationNs / 1e6, atMs - startMs]));
  const rate = trace.events.count / (trace.header.durationNs / 1e9);
  const at = (part: number): number => latencies[Math.floor(latencies.length * part)] ?? Number.NaN;
  return {
    p95Ms: at(0.95),
    note: `p50 ${at(0.5).toFixed(0)} ms at ${rate.toFixed(0)} events per second for ${seconds} s, ${paints.length} paints`,
  };
}

/** Runs in the page. Logs each update when it has been painted at full resolution. */
function notePaints(): void {
  const paints: Paint[] = [];
  Object.assign(window, { benchPaints: paints });
  new PerformanceObserver((list) => {
    for (const { detail, startTime, duration } of list.getEntriesByName('timeline sharp') as PerformanceMeasure[])
      paints.push([detail, performance.timeOrigin + startTime + duration]);
  }).observe({ entryTypes: ['measure'] });
}

function readPaints(timeline: Frame): Promise<readonly Paint[]> {
  return timeline.evaluate(() => (window as unknown as { benchPaints: Paint[] }).benchPaints);
}

/** Returns the time until each millisecond of the run was painted, except for the first second, in ascending order. */
function latenciesOf(paints: readonly (readonly [shownMs: number, atMs: number])[]): readonly number[] {
  const latencies: number[] = [];
  let next = 0;
  for (let eventMs = 1000; eventMs < (paints.at(-1)?.[0] ?? 0); eventMs++) {
    while (next < paints.length && paints[next][0] < eventMs) next++;
    if (next < paints.length) latencies.push(paints[next][1] - eventMs);
  }
  return latencies.sort((one, other) => one - other);
}
