// How the CPU time and the peak memory of readers grow with ten times the records. `BENCH_ONLY=large` adds 10 million records.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { countRecords } from '../../src/model/stored/recordedRun.ts';
import { commandLine } from '../soak/soak.ts';
import { type Usage, usageOf } from '../soak/usage.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { selected } from './pairs.ts';
import { makeMix } from './workloads/makeMix.ts';

const isLarge = process.env.BENCH_ONLY?.split(',').includes('large') ?? false;
const rounds = Number(process.env.BENCH_ROUNDS ?? (isLarge ? 1 : 3));
/** A little below the round numbers, because `export` takes at most 10 million records at a time. */
const sizes = [{ label: '100 k', records: 95e3 }, { label: '1 M', records: 95e4 }, ...(isLarge ? [{ label: '10 M', records: 95e5 }] : [])];
const readers = { info: ['info'], check: ['check'], export: ['export', '--format', 'ndjson', '-o', '-'] };

interface Recorded {
  readonly label: string;
  readonly trace: string;
  readonly records: number;
}

function read(reader: keyof typeof readers, { trace }: Recorded): Usage {
  const usage = usageOf([commandLine, ...readers[reader], trace], 600);
  if (typeof usage === 'string' || usage.code !== 0) throw new Error(`${reader} failed on ${trace}: ${JSON.stringify(usage)}`);
  return usage;
}

/** The ratios are corrected to exactly ten times the records. They include the start of Node.js, as users see it. */
function measure(reader: keyof typeof readers, traces: readonly Recorded[]): readonly BenchmarkResult[] {
  const byRound = Array.from({ length: rounds }, () => traces.map((trace) => read(reader, trace)));
  const quantities = [
    { key: 'seconds', what: 'CPU time', unit: 's' },
    { key: 'mb', what: 'memory', unit: 'MB' },
  ] as const;
  return quantities.flatMap(({ key, what, unit }) =>
    traces.flatMap(({ label, records }, at) => {
      const name = `scaling: ${reader}, ${what}, ${label}`;
      const values = byRound.map((usages) => usages[at]![key]);
      const smaller = traces[at - 1];
      if (smaller === undefined) return [createResult(name, unit, values)];
      const ratios = byRound.map((usages, round) => (values[round]! / usages[at - 1]![key]) * ((10 * smaller.records) / records));
      return [createResult(name, unit, values), createResult(`${name} ÷ ${smaller.label}`, '×', ratios, { target: 11 })];
    }),
  );
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  try {
    const program = makeMix(folder);
    const traces = sizes.map(({ label, records }): Recorded => {
      const trace = join(folder, `${records}.ctrace`);
      execFileSync(process.execPath, [commandLine, 'run', '--quiet', '--level', 'full', '--out', trace, program, String(records)]);
      return { label, trace, records: countRecords(readRecordedRun(trace)) };
    });
    return selected(['info', 'check', 'export']).flatMap((reader) => measure(reader, traces));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
