// Cost of the extension in VS Code: package size, activation time, and memory of the extension host with a large trace open.
//
// BENCH_EVENTS: approximate number of records in the trace, 1,000,000 by default. BENCH_TRACE: path of an existing trace to use instead.

import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { descendantsOf } from '../../src/host/system/processes.ts';
import { packExtension } from '../support/vscode/packedExtension.ts';
import { waitFor } from '../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { findChromium } from './timelinePage.ts';
import { makeMix } from './workloads/makeMix.ts';

const commandLine = join(import.meta.dirname, '../../dist/cli.cjs');
const events = Number(process.env.BENCH_EVENTS ?? 1e6);
const megabyte = 1e6;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  process.env.CHROMIUM_PATH = await findChromium();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const extension = packExtension();
  recordTraces(folder);
  const workbench = await openWorkbench(folder, { extension }, 'default');
  try {
    await showTrace(workbench, 'small.ctrace');
    const host = extensionHost(workbench);
    await workbench.command('View: Close All Editors');
    const before = residentBytes(host);
    await showTrace(workbench, 'large.ctrace');
    // Opening the statistics indexes the whole trace.
    await (await workbench.timeline()).locator('[data-page=run] .statistics summary').click();
    await (await workbench.timeline()).locator('.statistics table').first().waitFor();
    const during = residentBytes(host);
    await workbench.command('View: Close All Editors');
    await waitFor(() => residentBytes(host) < during, 'the worker to exit', 20_000).catch(() => null);
    const activationMs = await readActivation(workbench);
    const note = `${(before / megabyte).toFixed(0)} MB before, ${(during / megabyte).toFixed(0)} MB during, ${(residentBytes(host) / megabyte).toFixed(0)} MB after closing`;
    return [
      createResult('editor: package', 'MB', [statSync(extension).size / megabyte], { target: 3 * 1.048576 }),
      createResult('editor: activation', 'ms', [activationMs], { target: 50, note: 'as reported by VS Code' }),
      createResult(`editor: extension host memory, ${events / 1e6} M events`, 'MB', [(during - before) / megabyte], { note }),
    ];
  } finally {
    await workbench.stop();
    rmSync(folder, { recursive: true });
  }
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

async function showTrace(workbench: Workbench, name: string): Promise<void> {
  await workbench.open(name);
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
