// The CPU time of all processes of a search, divided by that with the reference build. The two builds take turns.
//
// BENCH_INPUTS: a folder with other versions of philosophers.cjs and tickets.ts. The first gets N=5.

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AllOrdersReport } from '../../src/model/schedule/report.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { parseTimes } from './cpuTime.ts';
import { ratios, selected } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';

const all = ['--all', '--for=30m'];
const searches = {
  philosophers: { name: 'all orders of five philosophers', args: [...all, 'philosophers.cjs'], rounds: 1, target: 0.1 },
  tickets: { name: 'all orders of a TypeScript program', args: [...all, 'tickets.ts'], rounds: 3, target: 0.25 },
  delays: { name: '200 schedules of a TypeScript program', args: ['--runs=200', 'tickets.ts'], rounds: 2, target: 0.4 },
};
type Search = keyof typeof searches;

function measure(args: readonly string[], build: string, cwd: string): { readonly seconds: number; readonly report: AllOrdersReport } {
  const command = [process.execPath, join(build, 'dist/cli.cjs'), 'explore', '--json', '--no-timeline', ...args];
  const file = join(cwd, '../report.json');
  const env = { ...process.env, N: '5', REPORT: file };
  const { stdout } = spawnSync('sh', ['-c', '"$@" >"$REPORT"; times', 'sh', ...command], { cwd, env, encoding: 'utf8' });
  return { seconds: parseTimes(stdout), report: JSON.parse(readFileSync(file, 'utf8')) as AllOrdersReport };
}

function compare(search: Search, reference: string, cwd: string): BenchmarkResult {
  const { name, args, rounds, target } = searches[search];
  const builds = [root, reference].map((build) => ({ build, seconds: [] as number[], runs: 0 }));
  const answers = new Set<string>();
  // Fills the caches of both builds.
  for (const { build } of builds) measure(['--all', '--runs=2', args.at(-1)!], build, cwd);
  for (let round = 0; round < Number(process.env.BENCH_ROUNDS ?? rounds); round++)
    for (const each of round % 2 === 0 ? builds : builds.toReversed()) {
      const { seconds, report } = measure(args, each.build, cwd);
      each.seconds.push(seconds);
      each.runs = report.runs;
      answers.add(JSON.stringify([report.isComplete, report.outcomes.map(({ output, ending }) => [output, ending])]));
    }
  if (answers.size > 1) throw new Error(`The builds have found different outcomes for ${name}.`);
  const note = builds.map(({ seconds, runs }) => `${percentile(seconds, 0.5).toFixed(1)} s for ${runs} runs`).join(' instead of ');
  return createResult(`orders: ${name}`, '×', ratios(builds[0].seconds, builds[1].seconds), { target, note });
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const reference = referenceBuild();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-orders-'));
  const cwd = mkdtempSync(join(folder, 'project-'));
  try {
    const inputs = process.env.BENCH_INPUTS ?? join(import.meta.dirname, 'workloads');
    for (const name of ['philosophers.cjs', 'tickets.ts']) copyFileSync(join(inputs, name), join(cwd, name));
    return selected(Object.keys(searches) as Search[]).map((search) => compare(search, reference, cwd));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
