// The wait for each command that records or reads a trace, on a small and a large run. BENCH_ONLY selects commands and sizes.
//
// With BENCH_BASE, the reference takes turns with this checkout, and each result is also given as a ratio.

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchmarkResult } from './benchmarkResult.ts';
import { resultsInTurns, rounds, selected } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';

const program = 'warehouse.mjs';
const line = `${program}:29`;
/** The large run has about 1.7 million records. */
const orders = { small: '20', large: '3000' };
const exportOf = (format: string, trace = 'a.ctrace'): string => `export ${trace} --format ${format} -o a.${format} --overwrite`;
const toolOf = (name: string, input: object = {}): string => `tool ${name} ${JSON.stringify({ trace: 'a.ctrace', ...input })}`;

/** Each `ORDERS` becomes the size. */
const commands: Readonly<Record<string, string>> = {
  run: `run --out a.ctrace ${program} ORDERS`,
  'run --quiet': `run --quiet --out b.ctrace ${program} ORDERS`,
  'run --variables': `run --variables --out values.ctrace ${program} ORDERS`,
  'run --profile': `run --profile --out profile.ctrace ${program} ORDERS`,
  check: 'check a.ctrace',
  'check --what-if': `check a.ctrace --what-if ${line}`,
  info: 'info a.ctrace',
  flows: 'flows a.ctrace',
  steps: 'steps a.ctrace',
  why: 'why values.ctrace --output total',
  history: `history a.ctrace ${line}`,
  diff: 'diff a.ctrace b.ctrace',
  find: 'find 4bf92f3577b34da6a3ce929d0e0e4736 a.ctrace',
  ...Object.fromEntries(['html', 'ndjson', 'svg', 'mermaid', 'otlp', 'chrome', 'shiviz'].map((name) => [`export ${name}`, exportOf(name)])),
  'export cpuprofile': exportOf('cpuprofile', 'profile.ctrace'),
  ...Object.fromEntries(['otlp', 'chrome', 'shiviz'].map((name) => [`import ${name}`, `import a.${name} --format ${name} -o c.ctrace`])),
  merge: 'merge a.ctrace b.ctrace -o c.ctrace',
  'tool findings': toolOf('findings'),
  'tool explain_wait': toolOf('explain_wait', { target: line }),
  'tool find_concurrent': toolOf('find_concurrent', { target: line }),
};
/** The commands that write the file which another one reads. */
const inputs = ['run', 'run --quiet', 'run --variables', 'run --profile', 'export otlp', 'export chrome', 'export shiviz'];
/** Findings, a difference and an incomplete check are results too. */
const resultCodes: readonly unknown[] = [0, 1, 4];

function secondsOf(build: string, command: string, cwd: string): number {
  const startMs = performance.now();
  const args = [join(build, 'dist/cli.cjs'), ...command.split(' ')];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8', stdio: ['ignore', 'ignore', 'pipe'] });
  if (!resultCodes.includes(status)) throw new Error(`${command} ended with ${status}: ${stderr}`);
  return (performance.now() - startMs) / 1000;
}

function measureSize(size: keyof typeof orders, folder: string): readonly BenchmarkResult[] {
  const builds = process.env.BENCH_BASE === undefined ? [root] : [root, referenceBuild()];
  const folders = builds.map(() => mkdtempSync(join(folder, 'run-')));
  const measure = (name: string): readonly number[] =>
    builds.map((build, at) => secondsOf(build, commands[name].replace('ORDERS', orders[size]), folders[at]));
  for (const each of folders) copyFileSync(join(import.meta.dirname, 'workloads', program), join(each, program));
  for (const name of inputs) measure(name);
  return selected(Object.keys(commands)).flatMap((name) => {
    const byRound = Array.from({ length: rounds }, () => measure(name));
    return resultsInTurns(
      `commands/${size}: ${name}`,
      builds.map((_, at) => byRound.map((all) => all[at])),
    );
  });
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-commands-'));
  try {
    return selected(['small', 'large'] as const).flatMap((size) => measureSize(size, folder));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
