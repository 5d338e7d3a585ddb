// Records a file of three gigabytes, then opens it, sums it up and exports a part of it. None of these may need memory for the whole file.

import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLine, type FinishedRun, type SoakResult, watchRun, workloads } from '../soak.ts';

const gigabytes = Number(process.env.SOAK_GIGABYTES ?? 3);
/** Approximate size of the records of one call in the workload. */
const bytesPerCall = 31;
/** Most of it are the tables of an excerpt. */
const maxOpenMb = 1500;
const maxFirstRowsMs = 3000;
const maxInfoMb = 400;
const maxExportMb = 1500;

function describeMemory(what: string, { code, signal, peakMb }: FinishedRun, maxMb: number): SoakResult {
  const end = code === 0 ? '' : `, ended with ${code ?? signal}`;
  return { text: `${what}: at most ${peakMb.toFixed(0)} MB of ${maxMb} MB${end}`, hasPassed: code === 0 && peakMb <= maxMb };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'run.ctrace');
  const program = [join(workloads, 'awaits.mjs'), String(Math.ceil((gigabytes * 1e9) / bytesPerCall))];
  const run = (...args: string[]): Promise<FinishedRun> => watchRun(process.execPath, [commandLine, ...args]);
  try {
    const recorded = await run('run', '--quiet', '--level', 'full', '--limit', `${gigabytes * 2}GB`, '--out', trace, ...program);
    const { size } = statSync(trace);
    yield { text: `recorded ${(size / 1e9).toFixed(2)} GB`, hasPassed: recorded.code === 0 && size >= gigabytes * 0.9e9 };

    const opened = await watchRun(process.execPath, [join(workloads, 'openTimeline.ts'), trace]);
    yield describeMemory('timeline', opened, maxOpenMb);
    const { firstRowsMs, completeMs } = JSON.parse(opened.stdout) as { firstRowsMs: number; completeMs: number };
    yield {
      text: `timeline: first rows after ${firstRowsMs.toFixed(0)} ms, the last excerpt after ${completeMs.toFixed(0)} ms`,
      hasPassed: firstRowsMs <= maxFirstRowsMs,
    };

    const info = await run('info', '--json', trace);
    yield describeMemory('info', info, maxInfoMb);
    const { durationNs } = JSON.parse(info.stdout) as { durationNs: number };
    const fromNs = durationNs / 2;
    const range = ['--from', `${fromNs / 1e9}s`, '--to', `${fromNs / 1e9 + 0.1}s`];
    yield describeMemory(
      'export',
      await run('export', trace, '--format', 'ndjson', '-o', join(folder, 'part.ndjson'), ...range),
      maxExportMb,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
