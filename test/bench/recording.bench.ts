// Throughput of the recorder: records per second and thread, mapped and buffered. Excludes the hooks and the clock, which cost more.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

const preload = join(import.meta.dirname, '../../dist/preload.cjs');
const workload = join(import.meta.dirname, 'workloads/recording.ts');
const rounds = Number(process.env.BENCH_ROUNDS ?? 5);

interface Measured {
  /** False if mapped recording was requested but the native addon is missing. */
  readonly isRequestedMode: boolean;
  readonly cpuNs: number;
}

function measureMillionsPerSecond(writeMode: string, folder: string): number {
  const measured = JSON.parse(execFileSync(process.execPath, [workload, writeMode, folder, preload], { encoding: 'utf8' })) as Measured;
  return measured.isRequestedMode ? 1000 / measured.cpuNs : Number.NaN;
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const mapped: number[] = [];
  const buffered: number[] = [];
  for (let round = 0; round < rounds; round++) {
    mapped.push(measureMillionsPerSecond('mapped', folder));
    buffered.push(measureMillionsPerSecond('buffered', folder));
  }
  rmSync(folder, { recursive: true });
  const ratios = mapped.map((speed, round) => buffered[round] / speed);
  const limits = { target: 40, bestPossible: 240, lessIsBetter: false, note: 'records per second of CPU time' };
  return [
    createResult('recording: mapped', 'M/s', mapped, limits),
    createResult('recording: buffered', 'M/s', buffered, limits),
    createResult('recording: cost of mapped ÷ buffered', '×', ratios),
  ];
}
