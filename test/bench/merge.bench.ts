// Time and peak memory of `merge`, for ten machines with a million records each. A fifth of the records belong to messages between them.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writePrivateFile } from '../../src/host/files/atomicFile.ts';
import { packRun } from '../../src/host/traces/packRun.ts';
import { commandLine, watchRun } from '../soak/soak.ts';
import { exchangesEvery, simulateMachines } from '../support/simulatedMachines.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

const rounds = 3;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const machines = Array.from({ length: 10 }, (_, at) => ({
    name: `m${at}`,
    calls: 4,
    clock: (trueNs: number) => trueNs * (1 + at * 1e-5) + at * 1e12,
  }));
  const ring = machines.map((_, client) => ({
    client,
    server: (client + 1) % 10,
    exchanges: exchangesEvery(2e6, 25_000, 1e6 + client * 1e4),
  }));
  const inputs = simulateMachines(machines, ring, 51e9).map(({ name, run }) =>
    writePrivateFile(join(folder, `${name}.ctrace`), packRun(run)),
  );
  const [seconds, peaks]: number[][] = [[], []];
  for (let round = 0; round < rounds; round++) {
    const startMs = performance.now();
    const { code, peakMb } = await watchRun(process.execPath, [commandLine, 'merge', ...inputs, '-o', join(folder, 'all.ctrace')]);
    seconds.push(code === 0 ? (performance.now() - startMs) / 1000 : Number.NaN);
    peaks.push(peakMb);
  }
  rmSync(folder, { recursive: true });
  return [
    createResult('merge: 10 × 1 M records', 's', seconds, { target: 15 }),
    createResult('merge: 10 × 1 M records, memory', 'MB', peaks, { target: 1000 }),
  ];
}
