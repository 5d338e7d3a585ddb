// What names after the sender, `--node-state` and `--instances` add to the CPU time of a run with 10,000 messages a second. Needs Linux.
//
// For the first two, the program assigns to a followed field for each message, and changes its state 200 times a second.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measurePairs, ratios, selected, traced } from './pairs.ts';
import { root } from './reference.ts';

const seconds = 10;
/** The options of both runs of a pair, and the target of their ratio. */
const comparisons = {
  senders: { name: 'names after the sender ÷ --no-names', base: ['--no-names'], own: [], target: 1.05 },
  state: { name: '--node-state ÷ without it', base: [], own: ['--node-state', 'role,term'], target: undefined },
  instances: { name: '--instances ÷ without it', base: [], own: ['--instances', 'Replica'], target: 1.8 },
} as const;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-names-'));
  const results: BenchmarkResult[] = [];
  try {
    for (const key of selected(['senders', 'state', 'instances'] as const)) {
      const workload = join(import.meta.dirname, 'workloads', key === 'instances' ? 'replicas.mjs' : 'binaryMessages.mjs');
      const program = { command: [process.execPath, workload, String(seconds)] };
      const variant = (options: readonly string[]) => traced(root, folder, ['--quiet', '--level', 'full', ...options], program);
      const { name, base, own, target } = comparisons[key];
      const cpu = await measurePairs({ base: variant(base), own: variant(own) });
      results.push(createResult(`names: CPU with ${name}`, '×', ratios(cpu.own, cpu.base), target === undefined ? {} : { target }));
    }
    return results;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
