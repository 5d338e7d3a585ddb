// Cost of the extension in VS Code: package size, activation time, the first frame of a large trace, and the memory of the extension host.
//
// BENCH_EVENTS: approximate number of records in the trace, 1,000,000 by default. BENCH_TRACE: path of an existing trace to use instead.
// BENCH_ONLY: `opening` or `memory`. BENCH_VSIX: the package of another build.

import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { descendantsOf } from '../../src/host/system/processes.ts';
import { packExtension } from '../support/vscode/packedExtension.ts';
import { waitFor } from '../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { rounds, selected } from './pairs.ts';
import { provideWorkbench } from './timelinePage.ts';
import { makeMix } from './workloads/makeMix.ts';

const commandLine = join(import.meta.dirname, '../../dist/cli.cjs');
const events = Number(process.env.BENCH_EVENTS ?? 1e6);
const megabyte = 1e6;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  await provideWorkbench();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const extension = process.env.BENCH_VSIX ?? packExtension();
  recordTraces(folder);
  const workbench = await openWorkbench(folder, { extension }, 'default');
  try {
    await showTrace(workbench, 'small.ctrace');
    const parts = selected(['opening', 'memory']);
    return [
      createResult('editor: package', 'MB', [statSync(extension).size / megabyte], { target: 5 }),
      // Memory comes first, because the host keeps some of what earlier workers have used.
      ...(parts.includes('memory') ? [await measureMemory(workbench)] : []),
      ...(parts.includes('opening') ? await measureOpening(workbench) : []),
      createResult('editor: activation', 'ms', [await readActivation(workbench)], { target: 50, note: 'as reported by VS Code' }),
    ];
  } finally {
    await workbench.stop();
    rmSync(folder, { recursive: true });
  }
}

async function measureMemory(workbench: Workbench): Promise<BenchmarkResult> {
  const host = extensionHost(workbench);
  await workbench.command('View: Close All Editors');
  const before = residentBytes(host);
  await showTrace(workbench, 'large.ctrace');
  // Opening the statistics indexes the whole trace.
  await (await workbench.timeline()).getByRole('tab', { name: 'Time' }).click();
  await (await workbench.timeline()).locator('[data-page=time] .statistics summary').click();
  await (await workbench.timeline()).locator('.statistics table').first().waitFor();
  const during = residentBytes(host);
  await workbench.command('View: Close All Editors');
  await waitFor(() => residentBytes(host) < during, 'the worker to exit', 20_000).catch(() => null);
  const note = `${(before / megabyte).toFixed(0)} MB before, ${(during / megabyte).toFixed(0)} MB during, ${(residentBytes(host) / megabyte).toFixed(0)} MB after closing`;
  return createResult(`editor: extension host memory, ${events / 1e6} M events`, 'MB', [(during - before) / megabyte], { note });
}

/** Wall-clock times in milliseconds. */
interface Opening {
  readonly page: number;
  readonly script: number;
  readonly firstFrame: number;
  readonly indexed: number;
}

/** From the click on the file in the Explorer. Nothing polls the window meanwhile, which would slow it down. */
async function measureOpening(workbench: Workbench): Promise<readonly BenchmarkResult[]> {
  const { page } = workbench;
  const openings: (Opening & { readonly click: number })[] = [];
  for (let round = 0; round < rounds; round++) {
    await workbench.command('View: Close All Editors');
    await fileInExplorer(workbench, 'large.ctrace').hover();
    await page.waitForTimeout(1000);
    await page.mouse.down();
    const click = Date.now();
    await page.mouse.up();
    await page.waitForTimeout(3000);
    const timeline = await workbench.timeline();
    openings.push({ click, ...(await waitFor(() => timeline.evaluate(readOpening), 'the whole trace')) });
  }
  const between = (what: string, from: keyof Opening | 'click', to: keyof Opening, note = ''): BenchmarkResult =>
    createResult(
      `editor: ${what}`,
      'ms',
      openings.map((each) => each[to] - each[from]),
      { note },
    );
  return [
    between('first frame', 'click', 'firstFrame', `${events / 1e6} M records; the sum of the next three`),
    between('until the page starts', 'click', 'page', 'VS Code creates the webview'),
    between('until its script has run', 'page', 'script'),
    between('from then to the first frame', 'script', 'firstFrame'),
    between('indexed', 'click', 'indexed'),
  ];
}

/** Runs in the page. Null until the whole trace has been read. */
function readOpening(): Opening | null {
  const [script, firstFrame, indexed] = ['timeline script', 'timeline first frame', 'timeline indexed'].map(
    (name) => performance.timeOrigin + performance.getEntriesByName(name)[0]?.startTime,
  );
  return Number.isNaN(firstFrame + indexed) ? null : { page: performance.timeOrigin, script, firstFrame, indexed };
}

function recordTraces(folder: string): void {
  const large = join(folder, 'large.ctrace');
  const { BENCH_TRACE: given } = process.env;
  if (given !== undefined) copyFileSync(given, large);
  else execFileSync(process.execPath, [commandLine, 'run', '--quiet', '--level', 'full', '--out', large, makeMix(folder), String(events)]);
  writeFileSync(join(folder, 'small.mjs'), 'await null;\n');
  execFileSync(process.execPath, [
    commandLine,
    'run',
    '--quiet',
    '--level',
    'full',
    '--out',
    join(folder, 'small.ctrace'),
    join(folder, 'small.mjs'),
  ]);
}

function fileInExplorer({ page }: Workbench, name: string): Locator {
  return page.locator('.explorer-folders-view .monaco-list-row', { hasText: name });
}

async function showTrace(workbench: Workbench, name: string): Promise<void> {
  // In its first seconds, VS Code opens a trace as text.
  await waitFor(async () => {
    await workbench.command('View: Close All Editors');
    await fileInExplorer(workbench, name).click();
    await workbench.page.locator('iframe.webview').waitFor({ timeout: 3000 });
    return true;
  }, 'a webview');
  await (await workbench.timeline()).locator('.labels .row').first().waitFor();
}

function extensionHost(workbench: Workbench): number {
  const found = descendantsOf(workbench.server.pid).find(({ pid }) => commandOf(pid).includes('--type=extensionHost'));
  if (found === undefined) throw new Error('expected an extension host below the server');
  return found.pid;
}

function commandOf(pid: number): string {
  const file = `/proc/${pid}/cmdline`;
  return existsSync(file) ? readFileSync(file, 'utf8') : spawnSync('ps', ['-o', 'args=', '-p', String(pid)], { encoding: 'utf8' }).stdout;
}

function residentBytes(pid: number): number {
  const file = `/proc/${pid}/status`;
  if (existsSync(file)) return Number(/VmRSS:\s+(\d+) kB/.exec(readFileSync(file, 'utf8'))![1]) * 1024;
  return Number(spawnSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' }).stdout) * 1024;
}

/** Reads the activation time in milliseconds from the list of running extensions. */
async function readActivation(workbench: Workbench): Promise<number> {
  const row = workbench.page.locator('.runtime-extensions-editor .monaco-list-row', { hasText: 'Trace Concurrency' });
  const read = async (): Promise<string | undefined> => {
    await workbench.command('Developer: Show Running Extensions');
    return /(\d+)ms/.exec(await row.innerText({ timeout: 5_000 }))?.[1];
  };
  return Number(await waitFor(read, 'the time of activation'));
}
