// CPU time of a run under the scheduler, divided by that of a plain run. Both include the start of Node.js.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { prepareLogs } from '../../src/host/explore/runLogs.ts';
import { withPreload } from '../../src/model/contract/nodeOptions.ts';
import { schedulerVariable } from '../../src/model/schedule/contract.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measure } from './cpuTime.ts';

const root = join(import.meta.dirname, '../..');
const rounds = Number(process.env.BENCH_ROUNDS ?? 7);
const workloads = { nothing: 'an empty program', http: 'HTTP requests', files: 'writing and reading files', stat: 'nothing but stat' };
const plan = { seed: 1, delays: {}, random: { share: 0.01, minMs: 0.1, maxMs: 30 } };

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-scheduling-'));
  const logs = join(folder, 'logs');
  const scheduler = join(root, 'dist/scheduler.cjs');
  const scheduled = { NODE_OPTIONS: withPreload(undefined, scheduler), [schedulerVariable]: logs };
  try {
    return Object.entries(workloads).map(([workload, name]) => {
      const cpuOf = (environment: NodeJS.ProcessEnv): number =>
        measure([process.execPath, join(import.meta.dirname, 'workloads/scheduled.mjs'), workload], { TMPDIR: folder, ...environment })
          .cpuSeconds;
      const ratios = Array.from({ length: rounds }, () => {
        prepareLogs(logs, { root, scheduler, plan, usesSourceMaps: false, isPaced: false, debuggedThread: null, marks: [] }, []);
        return cpuOf(scheduled) / cpuOf({});
      });
      return createResult(`scheduling: ${name}`, '×', ratios, { target: 3, bestPossible: 1 });
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
