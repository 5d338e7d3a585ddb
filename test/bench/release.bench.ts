// Compares what users feel with an earlier release, and names each figure that is worse in every round. The exit code is then 1.
//
// BENCH_BASE: the release. BENCH_NEW: a later one, instead of this checkout. BENCH_ONLY: `loading`, `moving`, `live` or `overhead`.
// BENCH_SLOWDOWN: by how much the CPU of the pages is throttled, 2 by default. The variables of `opening` apply too.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { throttlePage } from '../support/throttlePage.ts';
import { type BenchmarkResult, formatResult, percentile } from './benchmarkResult.ts';
import { type Comparison, compareRounds, type Figures, inTurns } from './compareRounds.ts';
import { type Load, measureFirstLanes, measureSustained, openLiveWorkbench } from './live.bench.ts';
import { type Exported, exportMix, measureMoves, measureOpening, prepareMoves } from './opening.bench.ts';
import { measurePairs, selected, traced } from './pairs.ts';
import { referenceBuild, referenceName, root } from './reference.ts';
import { launchBrowser, openTimeline, type TimelinePage } from './timelinePage.ts';

const rounds = Number(process.env.BENCH_ROUNDS ?? 4);
const slowdown = Number(process.env.BENCH_SLOWDOWN ?? 2);
/** About 14,000 events per second. At the rate of `live`, a throttled page saturates two cores, and the latency is mostly noise. */
const liveLoad: Load = { callsPerSecond: 2_000, seconds: 8 };
const units = { 'memory of the worker': 'MB', 'memory of the page': 'MB' };

/** Each list has the later build first. */
interface Setup {
  readonly builds: readonly string[];
  readonly folder: string;
  readonly browser: Browser;
  /** The trace and the page of the earlier build. */
  baseMix(): Exported;
}

type Rounds = Promise<readonly (readonly Figures[])[]>;

const parts: Readonly<Record<string, (setup: Setup) => Rounds>> = { loading, moving, overhead, live };

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const { BENCH_NEW: later } = process.env;
  console.log(`${later ?? 'This checkout'} against ${referenceName}: ${rounds} rounds, pages slowed down ${slowdown} times`);
  const builds = [later === undefined ? root : referenceBuild(later), referenceBuild()];
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const browser = await launchBrowser();
  let baseMix: Exported | undefined;
  const setup = { builds, folder, browser, baseMix: () => (baseMix ??= exportMix(builds[1], join(folder, 'base'))) };
  const results: Comparison[] = [];
  try {
    for (const part of selected(Object.keys(parts)))
      for (const result of compareRounds(part, await parts[part](setup), units)) {
        console.log(formatResult(result));
        results.push(result);
      }
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
  const namesOf = (wanted: Comparison['verdict']): string[] => results.filter(({ verdict }) => verdict === wanted).map(({ name }) => name);
  const [worse, inconclusive] = [namesOf('worse'), namesOf('inconclusive')];
  console.log(worse.length === 0 ? '\nNo figure is worse in every round.' : ['\nWorse in every round:', ...worse].join('\n  '));
  if (inconclusive.length > 0) console.log(['\nInconclusive, because worse in most rounds:', ...inconclusive].join('\n  '));
  if (worse.length > 0) process.exitCode = 1;
  return [];
}

/** A throttled page uses the CPU even while it is idle, which would disturb the other build. */
async function whileThrottled(page: Page, measure: () => Promise<Figures>): Promise<Figures> {
  const endThrottling = await throttlePage(page, slowdown);
  return measure().finally(endThrottling);
}

/** Each build loads its own recording, so that new kinds of records count. */
function loading({ builds, folder, browser, baseMix }: Setup): Rounds {
  return inTurns([exportMix(builds[0], join(folder, 'loading')), baseMix()], rounds, async ({ page }) => {
    const opened = await measureOpening(await openTimeline(browser, page, slowdown));
    return {
      'first frame': opened.firstFrameMs,
      'first sharp frame': opened.sharpMs,
      indexed: opened.indexedMs,
      'findings shown': opened.findingsMs,
      'findings and story': opened.storyMs,
      'memory of the worker': opened.workerMb,
      'memory of the page': opened.pageMb,
    };
  });
}

/** Both show the trace that the earlier build has recorded, because two recordings differ in what there is to draw. */
async function moving({ builds, folder, browser, baseMix }: Setup): Rounds {
  const timelines: TimelinePage[] = [];
  for (const { page } of [exportMix(builds[0], join(folder, 'moving'), baseMix().trace), baseMix()])
    timelines.push(await prepareMoves(await openTimeline(browser, page)));
  const figures = await inTurns(timelines, rounds, (timeline) => whileThrottled(timeline.page, () => measureMoves(timeline, 1)));
  for (const timeline of timelines) await timeline.close();
  return figures;
}

async function live({ builds, folder }: Setup): Rounds {
  const windows = [];
  try {
    for (const build of builds) {
      execFileSync(process.execPath, ['scripts/package.mjs'], { cwd: build });
      const workspace = mkdtempSync(join(folder, 'live-'));
      const workbench = await openLiveWorkbench(workspace, join(build, 'build/trace-concurrency.vsix'), liveLoad);
      windows.push({ workbench, workspace });
      // The first webview of a window takes longer.
      await measureFirstLanes(workbench, workspace);
    }
    return await inTurns(windows, rounds, ({ workbench, workspace }) =>
      whileThrottled(workbench.page, async () => {
        const firstMs = await measureFirstLanes(workbench, workspace);
        const { latencies } = await measureSustained(workbench, workspace);
        await workbench.execute('workbench.action.closeAllEditors', 'traceConcurrency.closeTimelinePanel');
        return {
          'first record to lanes': firstMs,
          'event to pixel p50': percentile(latencies, 0.5),
          'event to pixel p95': percentile(latencies, 0.95),
        };
      }),
    );
  } finally {
    for (const { workbench } of windows) await workbench.stop();
  }
}

/** Two workloads of `tracing`, at about a tenth of their size: the CPU time of all processes. */
async function overhead({ builds, folder }: Setup): Rounds {
  const figures = builds.map(() => Array.from({ length: rounds }, (): Record<string, number> => ({})));
  for (const [workload, size] of Object.entries({ await: 300_000, http: 5_000 }))
    for (const level of ['full', 'watch']) {
      const command = [process.execPath, join(import.meta.dirname, `workloads/${workload}.mjs`)];
      const program = { command, environment: { ROUNDS: String(size) } };
      const [own, base] = builds.map((build) => traced(build, folder, ['--quiet', '--level', level], program));
      const measured = await measurePairs({ own, base }, rounds);
      for (const [build, byRound] of [measured.own, measured.base].entries())
        for (const [round, seconds] of byRound.entries()) figures[build][round][`CPU time of ${workload} at ${level}`] = seconds * 1000;
    }
  return figures;
}
