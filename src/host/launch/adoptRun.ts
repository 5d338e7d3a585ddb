// Monitors and packs the run of a program that is not a child of this process.

import { type ProcessIdentity, type RecordingLimits, type RunManifest, unknownSignal } from '../../model/contract/launch.ts';
import { RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';
import { lastWriteNs, listSegments, type RunPaths } from '../runFolder/runFolder.ts';
import { readFinalFrame } from '../runFolder/segmentFrames.ts';
import { isAlive, isRunning } from '../runFolder/writers.ts';
import { readManifest } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { Pace } from './pace.ts';
import { type PackedRun, type SaveOptions, superviseRun } from './superviseRun.ts';

const pollMs = 100;

/** Resolves when the program has ended, which may be long ago, or was detached. @throws TraceFormatError if the folder has no manifest */
export async function adoptRun(
  paths: RunPaths,
  program: ProcessIdentity,
  limits: RecordingLimits,
  { detached, ...saving }: SaveOptions & { readonly detached?: AbortSignal } = {},
): Promise<PackedRun> {
  const manifest = readManifest(paths.folder);
  const wasAlive = isAlive(program);
  const pace = new Pace();
  const { finish } = superviseRun(paths, manifest, limits, wasAlive ? program.pid : null, saving, pace);
  detached?.addEventListener('abort', () => pace.report(true));
  while (wasAlive && isRunning(program.pid) && !detached?.aborted)
    await new Promise<void>((resume) => pace.after(pollMs, resume, { keepsAlive: true }));
  if (detached?.aborted) return { ...(await finish({ code: null, signal: null })), stillRunning: [] };
  // The last records of an idle program are older than its end.
  const { atNs, ...exit } = findExit(paths.folder, manifest, program.pid);
  return finish(wasAlive && exit.code === null ? exit : { ...exit, atNs });
}

type RecordedExit = NonNullable<RunManifest['ended']>;

/** How a program that is not a child of this process has ended. If it was killed, the time is that of the last write to the run. */
export function findExit(folder: string, manifest: RunManifest, program: number): RecordedExit {
  return valueOrNull(() => readExit(folder, program)) ?? { atNs: lastWriteNs(folder, manifest), code: null, signal: unknownSignal };
}

/** Only the parent of a process gets its exit status, so this reads the last record of its main thread. Null if there is none. */
function readExit(folder: string, program: number): RecordedExit | null {
  const segment = listSegments(folder).findLast(({ pid, threadId }) => pid === program && threadId === 0);
  let exit: RecordedExit | null = null;
  const visitor: Pick<Records, 'checkpoint' | 'end'> = {
    checkpoint: () => {},
    end: (atNs, code) => {
      exit = { atNs, code, signal: null };
    },
  };
  if (segment !== undefined) new RecordReader().read(readFinalFrame(segment), visitor as Records);
  return exit;
}
