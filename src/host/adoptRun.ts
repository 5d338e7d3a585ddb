// Monitors and packs the run of a program that is not a child of this process.

import { statSync } from 'node:fs';
import { type ProcessIdentity, type RecordingLimits, type RunManifest, unknownSignal } from '../model/launch.ts';
import { RecordReader } from '../model/wire/readRecords.ts';
import type { Records } from '../model/wire/records.ts';
import { readManifest } from './readRecordedRun.ts';
import { listSegments, type RunPaths } from './runFolder.ts';
import { readFinalFrame } from './segmentFrames.ts';
import { type PackedRun, type RunExit, superviseRun } from './superviseRun.ts';
import { valueOrNull } from './valueOrNull.ts';
import { isAlive, isRunning } from './writers.ts';

const pollMs = 100;

/** Resolves when the program has ended, which may be long ago, or was detached. @throws TraceFormatError if the folder has no manifest */
export async function adoptRun(
  paths: RunPaths,
  program: ProcessIdentity,
  limits: RecordingLimits,
  detached?: AbortSignal,
): Promise<PackedRun> {
  const manifest = readManifest(paths.folder);
  const wasAlive = isAlive(program);
  const finish = superviseRun(paths, manifest, limits, wasAlive ? program.pid : null);
  while (wasAlive && isRunning(program.pid) && !detached?.aborted) await new Promise((resume) => setTimeout(resume, pollMs));
  if (detached?.aborted) return { ...(await finish({ code: null, signal: null })), stillRunning: [] };
  const killed = { code: null, signal: unknownSignal, ...(wasAlive ? {} : { atNs: lastWriteNs(paths.folder, manifest) }) };
  return finish(valueOrNull(() => readExit(paths.folder, program.pid)) ?? killed);
}

/** Only the parent of a process gets its exit status, so this reads the last record of its main thread. Null if there is none. */
function readExit(folder: string, program: number): RunExit | null {
  const segment = listSegments(folder).findLast(({ pid, threadId }) => pid === program && threadId === 0);
  let exit: RunExit | null = null;
  const visitor: Pick<Records, 'checkpoint' | 'end'> = {
    checkpoint: () => {},
    end: (atNs, code) => {
      exit = { atNs, code, signal: null };
    },
  };
  if (segment !== undefined) new RecordReader().read(readFinalFrame(segment), visitor as Records);
  return exit;
}

function lastWriteNs(folder: string, { startedAt }: RunManifest): number {
  const startMs = Date.parse(startedAt);
  const lastMs = listSegments(folder).reduce((last, { path }) => Math.max(last, statSync(path).mtimeMs), startMs);
  return Math.round((lastMs - startMs) * 1e6);
}
