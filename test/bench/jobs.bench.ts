// The CPU time of 10,000 jobs of BullMQ, traced by this build and by the reference, with the launcher. Needs Linux and Redis.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startRedis } from '../support/serviceServers.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measurePairs, ratios, selected, traced } from './pairs.ts';
import { referenceBuild, referenceName, root } from './reference.ts';

const target = 1.1;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const packages = execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), 'brokers'], { encoding: 'utf8' });
  const redis = await startRedis();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-jobs-'));
  const environment = { PORTS: JSON.stringify({ redis: redis.port }) };
  const program = { command: [process.execPath, join(packages, 'programs/manyJobs.mjs')], environment };
  const results: BenchmarkResult[] = [];
  try {
    for (const level of selected(['auto', 'full', 'watch'])) {
      const by = (build: string) => traced(build, folder, ['--quiet', '--no-heap-snapshot', '--level', level], program);
      const variants = { own: by(root), reference: by(referenceBuild()) };
      // The first run fills the caches.
      await measurePairs(variants, 1);
      const { own, reference } = await measurePairs(variants);
      results.push(createResult(`jobs: CPU with ${level} ÷ ${referenceName}`, '×', ratios(own, reference), { target }));
    }
  } finally {
    await redis.stop();
    rmSync(folder, { recursive: true, force: true });
  }
  return results;
}
