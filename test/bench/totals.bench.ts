// Peak memory of `info`, and of the alternative to its own replay: loading one excerpt after another.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLine, watchRun } from '../soak/soak.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

const workload = (name: string): string => join(import.meta.dirname, 'workloads', name);
const programs = {
  awaits: [join(import.meta.dirname, '../soak/workloads/awaits.mjs'), '1500000'],
  'timers and files': [workload('timersAndFiles.mjs')],
  HTTP: [workload('http.mjs')],
  '8 busy workers': [workload('busyWorkers.mjs')],
};

async function measure(name: string, args: readonly string[]): Promise<BenchmarkResult> {
  const { code, peakMb } = await watchRun(process.execPath, args);
  return createResult(`totals: ${name}`, 'MB', [code === 0 ? peakMb : Number.NaN]);
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const trace = join(folder, 'run.ctrace');
  const results: BenchmarkResult[] = [];
  for (const [name, program] of Object.entries(programs)) {
    execFileSync(process.execPath, [commandLine, 'run', '--quiet', '--level', 'full', '--out', trace, ...program]);
    results.push(await measure(`${name}, info`, [commandLine, 'info', '--json', trace]));
    results.push(await measure(`${name}, excerpts`, ['--expose-gc', workload('loadExcerpts.ts'), trace]));
  }
  rmSync(folder, { recursive: true });
  return results;
}
