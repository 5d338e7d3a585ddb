// Records fifty million records in one run. Speed and memory of the program must stay constant, and the trace must be readable.

import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLine, type FinishedRun, median, type SoakResult, watchRun, workloads } from '../soak.ts';

const records = Number(process.env.SOAK_RECORDS ?? 50e6);
/** Number of records per call in the workload. */
const recordsPerCall = 8;
/** Maximum ratio of CPU times between the last and the first quarter of the run. Measurement noise is lower. */
const maxSlowdown = 1.25;
const maxGrowthMb = 30;
/** Maximum memory of `info` for the whole run. */
const maxInfoMb = 300;

interface Report {
  readonly calls: number;
  readonly cpuMs: number;
  readonly rssMb: number;
}

function describeRun(run: FinishedRun): readonly SoakResult[] {
  const reports = run.stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Report);
  const costs = reports.slice(1).map((report, at) => report.cpuMs - reports[at].cpuMs);
  const quarter = costs.length >> 2;
  const first = median(costs.slice(0, quarter));
  const last = median(costs.slice(-quarter));
  const perMillion = (ms: number): string => `${((ms / (0.1 * recordsPerCall)) | 0).toString()} ms`;
  // Ignore the first tenth, in which code is compiled and the heap grows to its normal size.
  const settled = reports.slice(Math.floor(reports.length / 10)).map(({ rssMb }) => rssMb);
  const growth = median(settled.slice(-quarter)) - median(settled.slice(0, quarter));
  return [
    {
      text: `program: CPU per million records, first quarter ${perMillion(first)}, last ${perMillion(last)}, ${(last / first).toFixed(2)} ×`,
      hasPassed: last / first <= maxSlowdown,
    },
    {
      text: `program: memory ${settled[0].toFixed(0)} MB after a tenth, ${settled.at(-1)!.toFixed(0)} MB at the end, trend ${growth.toFixed(1)} MB`,
      hasPassed: growth <= maxGrowthMb,
    },
    { text: `launcher: at most ${run.peakMb.toFixed(0)} MB, packing included`, hasPassed: run.peakMb < 200 },
  ];
}

/**
 * Writes a copy of the workload that is not in the cache of instrumented code. The program then loads the transformer into its heap,
 * as in the first run after each edit, and the tracer's objects have reached V8's old generation before the records begin.
 */
function writeUncachedProgram(folder: string, writeMode: string): string {
  const program = join(folder, `${writeMode}.mjs`);
  writeFileSync(program, `${readFileSync(join(workloads, 'awaits.mjs'), 'utf8')}\n// ${program}\n`);
  return program;
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'run.ctrace');
  const calls = String(Math.ceil(records / recordsPerCall));
  try {
    for (const writeMode of ['mapped', 'buffered']) {
      const options = ['run', '--quiet', '--level', 'full', '--write-mode', writeMode, '--out', trace];
      const run = await watchRun(process.execPath, [commandLine, ...options, writeUncachedProgram(folder, writeMode), calls]);
      yield {
        text: `${writeMode}: ${(records / 1e6).toFixed(0)} M records, ${(statSync(trace).size / 1e6).toFixed(0)} MB`,
        hasPassed: run.code === 0,
      };
      yield* describeRun(run);
    }
    const started = performance.now();
    const info = await watchRun(process.execPath, [commandLine, 'info', '--json', trace]);
    const counts = info.code === 0 ? (JSON.parse(info.stdout) as { counts: { records: number }; lost: number }) : null;
    const seconds = (performance.now() - started) / 1000;
    yield {
      text: `info: ${counts === null ? `ended with ${info.code ?? info.signal}` : `${(counts.counts.records / 1e6).toFixed(1)} M records, ${counts.lost} lost`}, ${seconds.toFixed(0)} s, at most ${info.peakMb.toFixed(0)} MB`,
      hasPassed: counts !== null && counts.counts.records >= records && counts.lost === 0 && info.peakMb <= maxInfoMb,
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
