// The CPU time of `run` relative to the reference, for programs whose output is masked: a small one, and a million lines.
//
// BENCH_ONLY: `small`, `lines` or `logs`. The control pairs the reference with itself, and shows its spread.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measurePairs, ratios, rounds, selected, traced, type Variant } from './pairs.ts';
import { referenceBuild, referenceName, root } from './reference.ts';

const environment = {
  API_TOKEN: 'k3Jx9Qw2MadeUp01',
  DB_PASSWORD: 'made-up-word',
  DATABASE_URL: 'postgres://app:MadeUpPass@127.0.0.1/shop',
};

const workloads = {
  small: {
    target: 1.02,
    rounds: 8 * rounds,
    source: `async function step(n) { await new Promise((wake) => setTimeout(wake, 1)); console.log('step', n); }
      await Promise.all([1, 2, 3].map(step));`,
  },
  lines: { target: 1.15, rounds, source: `for (let n = 0; n < 1e6; n++) console.log('line ' + n + ' of the job has been processed');` },
  // Each line has something to mask.
  logs: { target: undefined, rounds, source: `for (let n = 0; n < 1e6; n++) console.log('GET /items?page=' + n + ' 200 in 3 ms');` },
};

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const reference = referenceBuild();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-output-'));
  const results: BenchmarkResult[] = [];
  try {
    for (const name of selected(Object.keys(workloads) as (keyof typeof workloads)[])) {
      const { target, rounds: count, source } = workloads[name];
      const program = join(folder, `${name}.mjs`);
      writeFileSync(program, source);
      const variant = (build: string): Variant => {
        const cache = { XDG_CACHE_HOME: mkdtempSync(join(folder, 'cache-')) };
        return traced(build, folder, [], { command: [process.execPath, program], environment: { ...environment, ...cache } });
      };
      const variants = { own: variant(root), old: variant(reference), control: variant(reference), oldControl: variant(reference) };
      // Fills the caches.
      await measurePairs(variants, 1);
      const { own, old, control, oldControl } = await measurePairs(variants, count);
      results.push(createResult(`output: ${name}, CPU time relative to ${referenceName}`, '×', ratios(own, old), target ? { target } : {}));
      results.push(createResult(`output: ${name}, control`, '×', ratios(control, oldControl)));
    }
    return results;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
