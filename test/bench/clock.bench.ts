// Accuracy of recorded times: compares them with clock readings that the traced program takes at the same points.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readRun } from '../../src/model/stored/recordedRun.ts';
import { codeOf, spanKinds } from '../../src/model/vocabulary.ts';
import { RecordReader } from '../../src/model/wire/readRecords.ts';
import type { Records } from '../../src/model/wire/records.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

const root = join(import.meta.dirname, '../..');
const program = join(import.meta.dirname, 'workloads/clock.mjs');
const pointNames = ['enter', 'suspend', 'resume', 'exit', 'reaction', 'timer', 'deep', 'high'] as const;
const targetNs = 50_000;

/** Readings of the program. `times`: nanoseconds since `origin`, which is a `process.hrtime()`. */
interface Readings {
  readonly origin: readonly [seconds: number, nanoseconds: number];
  readonly times: readonly number[];
  readonly points: readonly number[];
}

interface Interval {
  readonly startNs: number;
  readonly endNs: number;
}

/** Recorded points in order, and garbage collections. */
interface Recorded {
  readonly times: readonly number[];
  readonly points: readonly number[];
  readonly collections: readonly Interval[];
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-clock-'));
  const trace = join(folder, 'run.ctrace');
  const file = join(folder, 'readings.json');
  const command = [join(root, 'dist/cli.cjs'), 'run', '--quiet', '--level', 'full', '--out', trace, program];
  execFileSync(process.execPath, command, { env: { ...process.env, READINGS: file } });
  const results = compare(JSON.parse(readFileSync(file, 'utf8')) as Readings, readTrace(readFileSync(trace)));
  rmSync(folder, { recursive: true });
  return results;
}

function compare(readings: Readings, recorded: Recorded & { readonly originNs: bigint }): readonly BenchmarkResult[] {
  const [seconds, nanoseconds] = readings.origin;
  const offset = Number(BigInt(seconds) * 1_000_000_000n + BigInt(nanoseconds) - recorded.originNs);
  if (readings.points.some((point, index) => point !== recorded.points[index]))
    throw new Error('the points in the trace differ from those of the program');
  const pairs = readings.points.map((point, index) => {
    const read = readings.times[index] + offset;
    const recordedNs = recorded.times[index];
    return { point, errorNs: Math.abs(read - recordedNs), startNs: Math.min(read, recordedNs), endNs: Math.max(read, recordedNs) };
  });
  const results = pointNames.flatMap((name, point) =>
    errorResults(
      name,
      pairs.filter((pair) => pair.point === point).map(({ errorNs }) => errorNs),
    ),
  );
  const distant = pairs.filter(({ errorNs }) => errorNs > targetNs);
  const duringCollection = distant.filter((pair) =>
    recorded.collections.some(({ startNs, endNs }) => startNs < pair.endNs && endNs > pair.startNs),
  );
  const note = `${distant.length} of ${pairs.length}; a garbage collection was between in ${duringCollection.length}`;
  return [...results, createResult('clock: errors above 50 µs', 'of 10⁶', [(distant.length / pairs.length) * 1e6], { note })];
}

/** Summarizes the errors of a point. They include the time for reading the clock and, for callbacks, Node's own work. */
function errorResults(name: string, errorsNs: readonly number[]): readonly BenchmarkResult[] {
  const sorted = errorsNs.toSorted((a, b) => a - b);
  const at = (share: number): number => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] / 1e3;
  const note = `p50 ${at(0.5).toFixed(2)}, p99.9 ${at(0.999).toFixed(1)}, maximum ${at(1).toFixed(1)} µs of ${sorted.length}`;
  return [createResult(`clock: ${name}, p99`, 'µs', [at(0.99)], { target: targetNs / 1e3, note })];
}

function readTrace(bytes: Uint8Array): Recorded & { readonly originNs: bigint } {
  const { manifest, threads } = readRun(bytes);
  const recorded = { times: [] as number[], points: [] as number[], collections: [] as Interval[] };
  const reader = new RecordReader();
  const records = pointsOf(recorded);
  for (const { payload } of threads[0].frames) reader.read(payload, records);
  return { ...recorded, originNs: BigInt(manifest.origin) };
}

/** Creates a visitor that collects the points between the marks `begin` and `end`. */
function pointsOf(recorded: { readonly times: number[]; readonly points: number[]; readonly collections: Interval[] }): Records {
  const strings = [''];
  const sites = [''];
  const steps = new Set<number>();
  const timers = new Set<number>();
  /** The outermost task of the current recursion, or 0. */
  let outermost = 0;
  let task = 1;
  let isMeasured = false;
  const add = (time: number, point: (typeof pointNames)[number]): void => {
    if (!isMeasured) return;
    recorded.times.push(time);
    recorded.points.push(pointNames.indexOf(point));
  };
  const visitor: Partial<Records> = {
    string: (text) => void strings.push(text),
    sourceFile: (_path, ofFile) => void sites.push(...ofFile.map(({ name }) => name)),
    mark: (_time, _kind, text) => {
      if (text === 'begin' || text === 'end') isMeasured = text === 'begin';
    },
    enter: (time, site) => {
      task++;
      if (sites[site] === 'down' && outermost === 0) outermost = task;
      if (sites[site] !== 'step') return;
      steps.add(task);
      add(time, 'enter');
    },
    suspend: (time, of) => {
      if (of === outermost) add(time, 'deep');
      if (steps.has(of)) add(time, 'suspend');
    },
    resume: (time, of) => steps.has(of) && add(time, 'resume'),
    exit: (time, of) => {
      if (of === outermost) {
        add(time, 'high');
        outermost = 0;
      }
      if (steps.has(of)) add(time, 'exit');
    },
    reactionStart: (time) => add(time, 'reaction'),
    asyncInit: (_time, asyncId, type) => strings[type] === 'Timeout' && timers.add(asyncId),
    asyncBefore: (time, asyncId) => timers.has(asyncId) && add(time, 'timer'),
    span: (time, kind, startedAgo, duration) => {
      if (kind === codeOf(spanKinds, 'gc')) recorded.collections.push({ startNs: time - startedAgo, endNs: time - startedAgo + duration });
    },
  };
  return new Proxy(visitor as Records, { get: (target, name) => Reflect.get(target, name) ?? (() => {}) });
}
