// How the CPU time of `check` grows with ten times the commands of a database, on many rows and on one. Needs Postgres.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLine } from '../soak/soak.ts';
import { usageOf } from '../soak/usage.ts';
import { host, startPostgres } from '../support/serviceServers.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

const rounds = Number(process.env.BENCH_ROUNDS ?? 5);
const program = join(import.meta.dirname, 'workloads/rowRaces.mjs');
/** Within the budget of commands, and within the records that `check` loads at once. */
const sizes = [4000, 40_000];
const rowCounts = { 'many rows': 1000, 'one row': 1 };

function secondsOfCheck(trace: string): number {
  const usage = usageOf([commandLine, 'check', trace], 600);
  if (typeof usage === 'string') throw new Error(`check failed on ${trace}: ${usage}`);
  return usage.seconds;
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const server = await startPostgres();
  const env = { ...process.env, POSTGRES: JSON.stringify({ host, port: server.port, user: 'postgres' }) };
  try {
    return Object.entries(rowCounts).flatMap(([label, rows]) => {
      const traces = sizes.map((commands) => {
        const trace = join(folder, `${commands}.ctrace`);
        const args = ['run', '--quiet', '--level', 'full', '--out', trace, program, `${commands}`, `${rows}`];
        execFileSync(process.execPath, [commandLine, ...args], { env });
        return trace;
      });
      const byRound = Array.from({ length: rounds }, () => traces.map(secondsOfCheck));
      const name = `rowRaces: ${label}, CPU time of check`;
      const seconds = byRound.map(([, large]) => large!);
      const ratios = byRound.map(([small, large]) => large! / small!);
      return [createResult(`${name}, ${sizes[1]} commands`, 's', seconds), createResult(`${name}, ten times`, '×', ratios, { target: 11 })];
    });
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
