// Overhead of tracing: CPU time of all processes, including recording and packing, relative to the program alone and to the reference.

import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { countRecords } from '../../src/model/stored/recordedRun.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { compareBuilds, control } from './compareBuilds.ts';
import { measurePairs, ratios, selected, traced, type Variant } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';

const workloads = join(import.meta.dirname, 'workloads');
/** For the level `full`. */
const targets: Readonly<Record<string, number | undefined>> = {
  await: 4,
  realWork: undefined,
  timersAndFiles: undefined,
  http: 1.5,
  workerMessages: undefined,
};

async function measureWorkload(name: string, folder: string, reference: string): Promise<readonly BenchmarkResult[]> {
  const node = (...options: readonly string[]): Variant => ({ command: [process.execPath, ...options, join(workloads, `${name}.mjs`)] });
  const at = (level: string, build: string): Variant => traced(build, folder, ['--quiet', '--level', level], node());
  const variants = {
    alone: node(),
    again: node(),
    full: at('full', root),
    oldFull: at('full', reference),
    watch: at('watch', root),
    oldWatch: at('watch', reference),
    profiler: node('--cpu-prof', `--cpu-prof-dir=${folder}`),
    hooks: node('--require', join(workloads, 'emptyHooks.cjs')),
  };
  const seconds = await measurePairs(variants);
  const trace = variants.full.command.find((word) => word.endsWith('.ctrace'))!;
  return [
    control(name, seconds),
    ...compareBuilds(`${name}: full`, [seconds.alone, seconds.full, seconds.oldFull], targets[name]),
    ...compareBuilds(`${name}: watch`, [seconds.alone, seconds.watch, seconds.oldWatch], name === 'await' ? 1.5 : undefined),
    createResult(`${name}: --cpu-prof ÷ alone`, '×', ratios(seconds.profiler, seconds.alone)),
    createResult(`${name}: empty hooks ÷ alone`, '×', ratios(seconds.hooks, seconds.alone)),
    createResult(`${name}: bytes per record`, 'B', [statSync(trace).size / countRecords(readRecordedRun(trace))], { target: 6 }),
  ];
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const reference = referenceBuild();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const results: BenchmarkResult[] = [];
  try {
    for (const name of selected(Object.keys(targets))) results.push(...(await measureWorkload(name, folder, reference)));
  } finally {
    rmSync(folder, { recursive: true });
  }
  return results;
}
