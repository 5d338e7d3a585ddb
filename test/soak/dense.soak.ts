// Reads valid traces that are packed with the cheapest records, with each reader in its own process, and checks time and memory.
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

/** The limits of decision 17. The time is that of all threads of the process, including the garbage collector's. */
const maxSeconds = 10;
const maxMb = 1000;

/** The arguments of Node.js. The HTML export only copies the records; its page is the timeline. */
const readers: Readonly<Record<string, (trace: string) => readonly string[]>> = {
  info: (trace) => [commandLine, 'info', trace],
  check: (trace) => [commandLine, 'check', trace],
  diff: (trace) => [commandLine, 'diff', trace, trace],
  ndjson: (trace) => [commandLine, 'export', trace, '--format', 'ndjson', '-o', '-'],
  timeline: (trace) => [join(workloads, 'viewTrace.ts'), trace],
};

function measure(args: readonly string[]): SoakResult {
  const { output, stderr, signal } = spawnSync(process.execPath, ['--require', join(workloads, 'printUsage.cjs'), ...args], {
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
          .map(([reader, args]) => ({ reader, ...measure(args(trace)) }));
        const text = [title.padEnd(44), ...results.map(({ reader, text }) => `${reader} ${text}`)].join(' | ');
        yield { text, hasPassed: results.every(({ hasPassed }) => hasPassed) };
      }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
