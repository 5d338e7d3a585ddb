// Reads valid traces that are packed with the cheapest records, with each reader in its own process, and checks time and memory.
// `info` and the timeline read all files. The timeline does most of the work of the other readers, so these read only its worst files.
// `SOAK_MB` sets the size of the files. `SOAK_ONLY` is a regular expression that selects files, which all readers then read;
// `SOAK_ONLY=worst` selects eight files of calls, promises, timers, tests and threads. `SOAK_READERS` lists readers, separated by commas.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { denseKinds } from '../../support/dense/denseKinds.ts';
import { type DenseKind, denseTrace } from '../../support/dense/denseTrace.ts';
import { commandLine, type SoakResult, workloads } from '../soak.ts';
import { type Usage, usageOf } from '../usage.ts';

const fileMb = Number(process.env.SOAK_MB ?? 10);
const worst =
  /: (calls that settle|a chain of waiting calls|workers with calls|timers|failed tests|calls that never end|processes with timers|promises)$/;
const { SOAK_ONLY, SOAK_READERS } = process.env;
const only = SOAK_ONLY === undefined ? null : SOAK_ONLY === 'worst' ? worst : new RegExp(SOAK_ONLY);
const isChosen = (reader: Reader): boolean => SOAK_READERS?.split(',').includes(reader) ?? true;

/** The file with the records that ordinary programs write most. What the timeline needs for it is the unit of the budgets. */
const referenceKind = Object.values(denseKinds).flatMap((kinds) => kinds['calls that settle'] ?? [])[0]!;
/** In that unit. CPU time includes the threads of the garbage collector. The memory is for each trace, of which `diff` reads two. */
const budget = { time: 2, memory: 1.5 };
const referenceTimeoutSeconds = 600;
/** By time, and as many by memory. */
const worstCount = 6;

const viewTrace = join(import.meta.dirname, '../../../build/soak/viewTrace.mjs');

/** The arguments of Node.js. The HTML export only copies the records; its page is the timeline. */
const readers = {
  info: (trace: string) => [commandLine, 'info', trace],
  timeline: (trace: string) => [viewTrace, trace],
  check: (trace: string) => [commandLine, 'check', trace],
  ndjson: (trace: string) => [commandLine, 'export', trace, '--format', 'ndjson', '-o', '-'],
  svg: (trace: string) => [commandLine, 'export', trace, '--format', 'svg', '-o', '-'],
  diff: (trace: string) => [commandLine, 'diff', trace, trace],
} as const;

type Reader = keyof typeof readers;

interface DenseFile {
  readonly title: string;
  readonly kind: DenseKind;
}

const files: readonly DenseFile[] = Object.entries(denseKinds)
  .flatMap(([record, kinds]) => Object.entries(kinds).map(([name, kind]) => ({ title: `${record}: ${name}`, kind })))
  .filter(({ title }) => only?.test(title) ?? true);

/** A reader that fails counts as the worst. */
function measure(reader: Reader, trace: string, unit: Usage): SoakResult & Usage {
  const maxSeconds = budget.time * unit.seconds;
  const usage = usageOf(readers[reader](trace), Math.ceil(6 * maxSeconds));
  if (typeof usage === 'string') return { text: `${reader} ${usage}`, hasPassed: false, seconds: Number.MAX_VALUE, mb: Number.MAX_VALUE };
  const { seconds, mb } = usage;
  const hasPassed = seconds <= maxSeconds && mb <= budget.memory * unit.mb * (reader === 'diff' ? 2 : 1);
  return { text: `${reader} ${(seconds / unit.seconds).toFixed(2)} × ${mb.toFixed(0).padStart(4)} MB`, hasPassed, seconds, mb };
}

/** The median of three readings. */
function measureUnit(trace: string): Usage {
  writeFileSync(trace, denseTrace(referenceKind, fileMb * 1e6));
  const usages = Array.from({ length: 3 }, () => {
    const usage = usageOf(readers.timeline(trace), referenceTimeoutSeconds);
    if (typeof usage === 'string') throw new Error(`The timeline has failed on the reference file: ${usage}`);
    return usage;
  });
  const median = (key: keyof Usage): number => usages.map((usage) => usage[key]).toSorted((a, b) => a - b)[1]!;
  return { seconds: median('seconds'), mb: median('mb') };
}

function lineOf({ title }: DenseFile, results: readonly SoakResult[]): SoakResult {
  return { text: [title.padEnd(44), ...results.map(({ text }) => text)].join(' | '), hasPassed: results.every((each) => each.hasPassed) };
}

function worstOf(usages: ReadonlyMap<DenseFile, Usage>): ReadonlySet<DenseFile> {
  const worstBy = (key: keyof Usage) => files.toSorted((a, b) => usages.get(b)![key] - usages.get(a)![key]).slice(0, worstCount);
  return new Set([...worstBy('seconds'), ...worstBy('mb')]);
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  await build({ entryPoints: [join(workloads, 'viewTrace.ts')], outfile: viewTrace, bundle: true, platform: 'node', format: 'esm' });
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'dense.ctrace');
  try {
    const unit = measureUnit(trace);
    yield {
      text: `The timeline reads the reference file in ${unit.seconds.toFixed(1)} s of CPU time, with ${unit.mb.toFixed(0)} MB.`,
      hasPassed: true,
    };
    const read = ({ kind }: DenseFile, ...names: readonly Reader[]) => {
      writeFileSync(trace, denseTrace(kind, fileMb * 1e6));
      return names.map((reader) => measure(reader, trace, unit));
    };
    if (only !== null || SOAK_READERS !== undefined) {
      const chosen = (Object.keys(readers) as Reader[]).filter(isChosen);
      if (chosen.length === 0 || files.length === 0) throw new Error('SOAK_ONLY and SOAK_READERS select nothing.');
      for (const file of files) yield lineOf(file, read(file, ...chosen));
      return;
    }
    const ofTimeline = new Map<DenseFile, Usage>();
    for (const file of files) {
      const results = read(file, 'timeline', 'info');
      ofTimeline.set(file, results[0]!);
      yield lineOf(file, results);
    }
    for (const file of worstOf(ofTimeline)) yield lineOf(file, read(file, 'check', 'ndjson', 'svg', 'diff'));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
