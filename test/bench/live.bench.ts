// Latency of live timelines in VS Code: until the first lanes appear, and until each event is painted at 100,000 events per second.
//
// BENCH_ONLY: `start` or `sustained`. BENCH_SECONDS: the duration of a sustained run. BENCH_VSIX: the package of another build.

import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { packExtension } from '../support/vscode/packedExtension.ts';
import { waitFor } from '../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { latenciesOf } from './paintLatency.ts';
import { rounds, selected } from './pairs.ts';
import { provideWorkbench } from './timelinePage.ts';

const seconds = Number(process.env.BENCH_SECONDS ?? 10);

/** Calls an async function for four seconds. */
const shortProgram = `
const sleep = (ms) => new Promise((resume) => setTimeout(resume, ms));
async function step() { await sleep(5); }
const end = Date.now() + 4000;
while (Date.now() < end) await step();
`;

/** Calls an async function at the rate and for the seconds in its arguments, in bursts with pauses of 5 ms. */
const busyProgram = `
const sleep = (ms) => new Promise((resume) => setTimeout(resume, ms));
async function work(n) { await null; return n; }
const start = Date.now();
for (let done = 0; Date.now() < start + Number(process.argv[3]) * 1000; await sleep(5)) {
  const due = (Date.now() - start) * Number(process.argv[2]) / 1000;
  while (done < due) { await work(done); done++; }
}
`;

export interface Load {
  readonly callsPerSecond: number;
  readonly seconds: number;
}

/** About 100,000 events per second: four events for each call of `work`, and as many for the caller. */
const fullLoad: Load = { callsPerSecond: 14_000, seconds };

/** Opens the editor on `folder`, with the two programs. `extension`: the path of a package. */
export async function openLiveWorkbench(folder: string, extension: string, load: Load): Promise<Workbench> {
  await provideWorkbench();
  writeFileSync(join(folder, 'small.mjs'), shortProgram);
  writeFileSync(join(folder, 'busy.mjs'), busyProgram);
  const settings = {
    'traceConcurrency.arguments': [load.callsPerSecond, load.seconds].map(String),
    'traceConcurrency.node': process.execPath,
  };
  return openWorkbench(folder, { extension, settings }, 'default');
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const workbench = await openLiveWorkbench(folder, process.env.BENCH_VSIX ?? packExtension(), fullLoad);
  try {
    const parts = selected(['start', 'sustained']);
    // The first webview of a window takes longer.
    const firstMs = await measureFirstLanes(workbench, folder);
    const results: BenchmarkResult[] = [];
    if (parts.includes('start')) {
      const note = `first of the window ${firstMs.toFixed(0)}`;
      results.push(
        createResult('live: first record to lanes', 'ms', await repeat(() => measureFirstLanes(workbench, folder)), { target: 300, note }),
      );
    }
    if (parts.includes('sustained')) results.push(...sustainedResults(await repeat(() => measureSustained(workbench, folder))));
    return results;
  } finally {
    await workbench.stop();
    rmSync(folder, { recursive: true });
  }
}

async function repeat<Result>(measure: () => Promise<Result>): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (let round = 0; round < rounds; round++) results.push(await measure());
  return results;
}

interface Sustained {
  /** In ascending order. */
  readonly latencies: readonly number[];
  readonly note: string;
}

function sustainedResults(runs: readonly Sustained[]): readonly BenchmarkResult[] {
  const at = (part: number): number[] => runs.map(({ latencies }) => percentile(latencies, part) ?? Number.NaN);
  return [
    createResult('live: event to pixel, p50', 'ms', at(0.5)),
    createResult('live: event to pixel, p95', 'ms', at(0.95), { target: 100, note: runs[0].note }),
    createResult('live: event to pixel, maximum', 'ms', at(1)),
  ];
}

async function run(workbench: Workbench, program: string): Promise<void> {
  await workbench.execute('workbench.action.closeAllEditors', 'traceConcurrency.closeTimelinePanel');
  await workbench.open(program);
  await workbench.command('Trace Concurrency: Run Current File');
}

/** Returns the milliseconds from the first record on disk until the page has painted slices. */
export async function measureFirstLanes(workbench: Workbench, folder: string): Promise<number> {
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

export async function measureSustained(workbench: Workbench, folder: string): Promise<Sustained> {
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
  const latencies = latenciesOf(
    paints.map(([durationNs, atMs]) => [durationNs / 1e6, atMs - startMs]),
    trace.header.durationNs / 1e6,
    Date.now() - startMs,
  );
  const rate = trace.events.count / (trace.header.durationNs / 1e9);
  return { latencies, note: `${rate.toFixed(0)} events per second for ${seconds} s, ${paints.length} paints` };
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
