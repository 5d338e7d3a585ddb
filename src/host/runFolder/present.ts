// The present of a program that runs on this machine: the time, and which of its processes are blocked.

import type { Present, RunManifest } from '../../model/contract/launch.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { readManifest, readRecordedRun } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { readCurrentStalls } from './endlessStalls.ts';
import { runTimeNs } from './runFolder.ts';
import { liveWriters } from './writers.ts';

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
