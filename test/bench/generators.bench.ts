// What the probes of generators cost, against a build without them. Needs Linux, and the packages of test/packages/libraries.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measurePairs, ratios, traced } from './pairs.ts';
import { referenceBuild, referenceName, root } from './reference.ts';

const targets = { iterator: 1.2, effect: 1.5 };

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-generators-'));
  const results: BenchmarkResult[] = [];
  try {
    for (const [style, target] of Object.entries(targets)) {
      const alone = { command: [process.execPath, join(import.meta.dirname, 'workloads/generators.mjs'), style] };
      const cpu = await measurePairs({
        base: traced(referenceBuild(), folder, ['--quiet'], alone),
        own: traced(root, folder, ['--quiet'], alone),
      });
      results.push(createResult(`generators: CPU of ${style} ÷ ${referenceName}`, '×', ratios(cpu.own, cpu.base), { target }));
    }
    return results;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
