// Overhead of tracing: CPU time of all processes, including recording and packing, relative to the untraced program.
//
// Each round measures all variants, and ratios are computed per round, so that changes in machine speed affect all variants alike.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measure } from './cpuTime.ts';

const root = join(import.meta.dirname, '../..');
const workloads = join(import.meta.dirname, 'workloads');
const commandLine = join(root, 'dist/cli.cjs');
const rounds = Number(process.env.BENCH_ROUNDS ?? 5);

interface Thresholds {
  readonly target: number;
  readonly bestPossible: number;
}

const targets: Readonly<Record<string, { readonly full: Thresholds; readonly watch: Thresholds }>> = {
  await: { full: { target: 2.0, bestPossible: 1.6 }, watch: { target: 1.25, bestPossible: 1.1 } },
  realWork: { full: { target: 1.2, bestPossible: 1.0 }, watch: { target: 1.05, bestPossible: 1.0 } },
  timersAndFiles: { full: { target: 1.35, bestPossible: 1.0 }, watch: { target: 1.15, bestPossible: 1.0 } },
  http: { full: { target: 1.1, bestPossible: 1.0 }, watch: { target: 1.1, bestPossible: 1.0 } },
  workerMessages: { full: { target: 1.1, bestPossible: 1.0 }, watch: { target: 1.1, bestPossible: 1.0 } },
};

function ratiosOf(workload: string, folder: string): readonly BenchmarkResult[] {
  const program = join(workloads, `${workload}.mjs`);
  const trace = join(folder, 'run.ctrace');
  const cpu: number[] = [];
  const wall: number[] = [];
  const watch: number[] = [];
  const relativeToHooks: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const untraced = measure([process.execPath, program]);
    const run = [process.execPath, commandLine, 'run', '--quiet', '--out', trace];
    const atWatch = measure([...run, '--level', 'watch', program]);
    const traced = measure([...run, '--level', 'full', program]);
    const withEmptyHooks = measure([process.execPath, '--require', join(workloads, 'emptyAsyncHooks.cjs'), program]);
    watch.push(atWatch.cpuSeconds / untraced.cpuSeconds);
    cpu.push(traced.cpuSeconds / untraced.cpuSeconds);
    wall.push(traced.wallSeconds / untraced.wallSeconds);
    relativeToHooks.push(traced.cpuSeconds / withEmptyHooks.cpuSeconds);
  }
  const info = JSON.parse(
    execFileSync(process.execPath, [commandLine, 'info', '--json', trace], { encoding: 'utf8', maxBuffer: 1 << 28 }),
  ) as { counts: { records: number } };
  const bytes = statSync(trace).size;
  rmSync(trace);
  return [
    createResult(`${workload}: CPU traced ÷ untraced`, '×', cpu, targets[workload].full),
    createResult(`${workload}: CPU at level watch ÷ untraced`, '×', watch, targets[workload].watch),
    createResult(`${workload}: wall time traced ÷ untraced`, '×', wall),
    createResult(`${workload}: CPU traced ÷ four empty async_hooks`, '×', relativeToHooks, workload === 'await' ? { target: 0.5 } : {}),
    createResult(`${workload}: bytes per record`, 'B', [bytes / info.counts.records], {
      target: 6,
      note: `${info.counts.records.toLocaleString('en')} records`,
    }),
  ];
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const results = Object.keys(targets).flatMap((workload) => ratiosOf(workload, folder));
  rmSync(folder, { recursive: true });
  return results;
}
