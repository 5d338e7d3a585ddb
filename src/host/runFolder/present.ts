// What the files of a run say about the present of its program: the time, and which of its processes are blocked, or were when killed.

import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Present, RunManifest } from '../../model/contract/launch.ts';
import { busiestStack, type EndlessStall, parseSamples, samplesFileSuffix } from '../../model/contract/stackSamples.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { readManifest, readRecordedRun } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { runTimeNs } from './runFolder.ts';
import { isRunning, liveWriters } from './writers.ts';

const maxFileBytes = 1 << 20;
const maxStalls = 20;

/** @throws the Node.js system error if the folder can't be listed */
export function readPresent(folder: string, manifest: RunManifest): Present {
  return { savedNs: runTimeNs(manifest), endlessStalls: readCurrentStalls(folder) };
}

/** Reads a trace, or the folder of a run: up to the present if its program is running. @throws like {@link readRecordedRun} */
export function readRunUntilNow(path: string): RecordedRun {
  // Before the records, so that none of an earlier time is missing.
  const present = valueOrNull(() => (liveWriters(path).length > 0 ? readPresent(path, readManifest(path)) : null));
  const run = readRecordedRun(path);
  if (present === null || run.manifest.ended !== undefined) return run;
  return { ...run, manifest: { ...run.manifest, ...present }, threads: withoutCuts(run.threads) };
}

/** A running thread has written more while its file was read. That is not an incomplete frame. */
export function withoutCuts(threads: RecordedRun['threads']): RecordedRun['threads'] {
  return threads.map((thread) => ({ ...thread, cutBytes: 0 }));
}

/**
 * Reads the stack samples of processes that can't record a stall, because their event loop is still blocked, or was when they were killed.
 * @throws the Node.js system error if the folder can't be listed
 */
export function readEndlessStalls(folder: string, stillRunning: readonly number[]): readonly EndlessStall[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(samplesFileSuffix))
    .flatMap((name) => valueOrNull(() => readStall(join(folder, name), Number.parseInt(name, 10))) ?? [])
    .filter(({ pid }) => Number.isSafeInteger(pid) && !stillRunning.includes(pid))
    .slice(-maxStalls);
}

/** The stalls of processes that are blocked right now. @throws like {@link readEndlessStalls} */
export function readCurrentStalls(folder: string): readonly EndlessStall[] {
  return readEndlessStalls(folder, []).filter(({ pid }) => isRunning(pid));
}

function readStall(path: string, pid: number): EndlessStall | null {
  const status = lstatSync(path);
  const samples = status.isFile() && status.size <= maxFileBytes ? parseSamples(readFileSync(path, 'utf8')) : [];
  const endNs = samples.at(-1)?.toNs ?? 0;
  // Modules may have been loaded before.
  const startNs = samples.find(({ frames }) => frames.length > 0)?.fromNs ?? endNs;
  const [top] = busiestStack(samples, startNs, endNs);
  if (top === undefined) return null;
  const file = top.script.startsWith('file:') ? fileURLToPath(top.script) : top.script;
  // Instrumentation keeps lines, but source maps were only known to the process.
  return { pid, startNs, name: top.name, file, line: top.isCompiled ? 0 : top.line };
}
