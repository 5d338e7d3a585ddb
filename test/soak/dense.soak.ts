// Reads valid traces that are packed with the cheapest records, with each reader in its own process, and checks time and memory.
// `info` and the timeline read all files. The timeline does most of the work of the other readers, so these read only its worst files.
// `SOAK_MB` sets the size of the files. `SOAK_ONLY` is a regular expression that selects files, which all readers then read.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withCompileCache } from '../support/compileCache.ts';
import { denseKinds } from '../support/dense/denseKinds.ts';
import { type DenseKind, denseTrace } from '../support/dense/denseTrace.ts';
import { commandLine, type SoakResult, workloads } from './soak.ts';

const fileMb = Number(process.env.SOAK_MB ?? 10);
const only = process.env.SOAK_ONLY === undefined ? null : new RegExp(process.env.SOAK_ONLY);

/** The limits of docs/decisions/0017-private-and-untrusted-traces.md. CPU time includes the threads of the garbage collector. */
const maxSeconds = 10;
/** What readers need now. The aim is 600. */
const maxMb = 1400;
/** By time, and as many by memory. */
const worstCount = 6;

/** The arguments of Node.js. The HTML export only copies the records; its page is the timeline. */
const readers = {
  info: (trace: string) => [commandLine, 'info', trace],
  timeline: (trace: string) => [join(workloads, 'viewTrace.ts'), trace],
  check: (trace: string) => [commandLine, 'check', trace],
  ndjson: (trace: string) => [commandLine, 'export', trace, '--format', 'ndjson', '-o', '-'],
  svg: (trace: string) => [commandLine, 'export', trace, '--format', 'svg', '-o', '-'],
  diff: (trace: string) => [commandLine, 'diff', trace, trace],
} as const;

type Reader = keyof typeof readers;

interface Usage {
  readonly seconds: number;
  readonly mb: number;
}

interface DenseFile {
  readonly title: string;
  readonly kind: DenseKind;
}

const files: readonly DenseFile[] = Object.entries(denseKinds)
  .flatMap(([record, kinds]) => Object.entries(kinds).map(([name, kind]) => ({ title: `${record}: ${name}`, kind })))
  .filter(({ title }) => only?.test(title) ?? true);

/** A reader that fails counts as the worst. */
function measure(reader: Reader, trace: string): SoakResult & Usage {
  const args = readers[reader](trace);
  const { output, stderr, signal } = spawnSync(process.execPath, ['--require', join(workloads, 'printUsage.cjs'), ...args], {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    env: withCompileCache,
    encoding: 'utf8',
    timeout: 6 * maxSeconds * 1000,
    killSignal: 'SIGKILL',
  });
  if (signal !== null || /^\s+at /m.test(stderr))
    return { text: `${reader} ${signal ?? stderr}`, hasPassed: false, seconds: Number.MAX_VALUE, mb: Number.MAX_VALUE };
  const { seconds, mb } = JSON.parse(output[3]!) as Usage;
  const hasPassed = seconds <= maxSeconds && mb <= maxMb;
  return { text: `${reader} ${seconds.toFixed(1).padStart(4)} s ${mb.toFixed(0).padStart(4)} MB`, hasPassed, seconds, mb };
}

function lineOf({ title }: DenseFile, results: readonly SoakResult[]): SoakResult {
  return { text: [title.padEnd(44), ...results.map(({ text }) => text)].join(' | '), hasPassed: results.every((each) => each.hasPassed) };
}

function worstOf(usages: ReadonlyMap<DenseFile, Usage>): ReadonlySet<DenseFile> {
  const worstBy = (key: keyof Usage) => files.toSorted((a, b) => usages.get(b)![key] - usages.get(a)![key]).slice(0, worstCount);
  return new Set([...worstBy('seconds'), ...worstBy('mb')]);
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'dense.ctrace');
  const read = ({ kind }: DenseFile, ...names: readonly Reader[]) => {
    writeFileSync(trace, denseTrace(kind, fileMb * 1e6));
    return names.map((reader) => measure(reader, trace));
  };
  try {
    const ofTimeline = new Map<DenseFile, Usage>();
    for (const file of files) {
      const results = read(file, 'timeline', 'info');
      ofTimeline.set(file, results[0]!);
      yield lineOf(file, results);
    }
    for (const file of only === null ? worstOf(ofTimeline) : files) yield lineOf(file, read(file, 'check', 'ndjson', 'svg', 'diff'));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
