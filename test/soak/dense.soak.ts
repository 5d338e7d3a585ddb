// Reads valid traces that are packed with the cheapest records, with each reader in its own process, and checks time and memory.
// All of it takes most of an hour.
// `SOAK_MB` sets the size of the files; `SOAK_ONLY` and `SOAK_READERS` are regular expressions that select files and readers.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withCompileCache } from '../support/compileCache.ts';
import { denseKinds } from '../support/dense/denseKinds.ts';
import { denseTrace } from '../support/dense/denseTrace.ts';
import { commandLine, type SoakResult, workloads } from './soak.ts';

const fileMb = Number(process.env.SOAK_MB ?? 10);
const only = new RegExp(process.env.SOAK_ONLY ?? '');
const onlyReaders = new RegExp(process.env.SOAK_READERS ?? '');

interface Reader {
  /** The arguments of Node.js. */
  readonly args: (trace: string) => readonly string[];
  /** CPU time of all threads of the process, including those of the garbage collector. */
  readonly maxSeconds: number;
  readonly maxMb: number;
}

/** The limits of docs/decisions/0017-private-and-untrusted-traces.md. The HTML export only copies the records; its page is the timeline. */
const readers: Readonly<Record<string, Reader>> = {
  info: { args: (trace) => [commandLine, 'info', trace], maxSeconds: 10, maxMb: 2500 },
  check: { args: (trace) => [commandLine, 'check', trace], maxSeconds: 10, maxMb: 2500 },
  ndjson: { args: (trace) => [commandLine, 'export', trace, '--format', 'ndjson', '-o', '-'], maxSeconds: 10, maxMb: 2500 },
  diff: { args: (trace) => [commandLine, 'diff', trace, trace], maxSeconds: 20, maxMb: 3500 },
  timeline: { args: (trace) => [join(workloads, 'viewTrace.ts'), trace], maxSeconds: 20, maxMb: 2500 },
};

function measure({ args, maxSeconds, maxMb }: Reader, trace: string): SoakResult {
  const { output, stderr, signal } = spawnSync(process.execPath, ['--require', join(workloads, 'printUsage.cjs'), ...args(trace)], {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    env: withCompileCache,
    encoding: 'utf8',
    timeout: 6 * maxSeconds * 1000,
    killSignal: 'SIGKILL',
  });
  if (signal !== null) return { text: signal, hasPassed: false };
  if (/^\s+at /m.test(stderr)) return { text: stderr, hasPassed: false };
  const { seconds, mb } = JSON.parse(output[3]!) as { seconds: number; mb: number };
  return { text: `${seconds.toFixed(1).padStart(4)} s ${mb.toFixed(0).padStart(4)} MB`, hasPassed: seconds <= maxSeconds && mb <= maxMb };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'dense.ctrace');
  try {
    for (const [record, kinds] of Object.entries(denseKinds))
      for (const [name, kind] of Object.entries(kinds)) {
        const title = `${record}: ${name}`;
        if (!only.test(title)) continue;
        writeFileSync(trace, denseTrace(kind, fileMb * 1e6));
        const results = Object.entries(readers)
          .filter(([reader]) => onlyReaders.test(reader))
          .map(([reader, limits]) => ({ reader, ...measure(limits, trace) }));
        const text = [title.padEnd(44), ...results.map(({ reader, text }) => `${reader} ${text}`)].join(' | ');
        yield { text, hasPassed: results.every(({ hasPassed }) => hasPassed) };
      }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
