// Samples and monitors a run while its program runs, and then packs it.

import { existsSync } from 'node:fs';
import type { RecordingLimits, RunManifest } from '../model/launch.ts';
import { fullFileBytes } from '../model/segmentLimits.ts';
import { writePrivateFile } from './atomicFile.ts';
import { readEndlessStalls } from './endlessStalls.ts';
import { describeSystemError } from './errors.ts';
import { packRun } from './packRun.ts';
import { readRunFolder } from './readRecordedRun.ts';
import { type RunPaths, removeRunFolder, writeManifest } from './runFolder.ts';
import { RunMonitor } from './runMonitor.ts';
import { type Sampling, startSampling } from './sampling/sampler.ts';
import { chooseTracePath, fileVersion } from './tracePath.ts';
import { awaitWriters } from './writers.ts';

export interface RunExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** Default: now. */
  readonly atNs?: number;
}

export interface PackedRun {
  /** The trace file, or the folder of the run if writing the file failed; null if the program has deleted that folder. */
  readonly trace: string | null;
  /** Why the trace is not in the requested file, and where it is, on one line; null if it is there. */
  readonly failure: string | null;
  /** Pids of traced processes that were still running when the trace was written. */
  readonly stillRunning: readonly number[];
}

/**
 * @param program - pid of the program; null if it has already ended
 * @returns the function to call when the program has ended. It writes the trace, and reports errors in its result
 */
export function superviseRun(
  paths: RunPaths,
  manifest: RunManifest,
  limits: RecordingLimits,
  program: number | null,
): (ended: RunExit) => Promise<PackedRun> {
  const previousTrace = fileVersion(paths.file);
  const isSampled = program !== null && manifest.machine.unsampled === undefined;
  const sampler = isSampled ? startSampling(samplingOf(paths, manifest, limits)) : null;
  const monitor = new RunMonitor(paths.folder, limits, manifest, program);
  return (ended) => {
    sampler?.stop();
    return finish(paths, previousTrace, monitor, ended);
  };
}

function samplingOf({ folder }: RunPaths, { runId, origin, machine }: RunManifest, limits: RecordingLimits): Sampling {
  return { folder, runId, origin: BigInt(origin), cpus: machine.cpus, maxFileBytes: fullFileBytes(limits), proc: '/proc' };
}

/** `previousTrace`: version of the trace file when the run started. */
async function finish(paths: RunPaths, previousTrace: string | null, monitor: RunMonitor, ended: RunExit): Promise<PackedRun> {
  const endedNs = process.hrtime.bigint();
  const stillRunning = await awaitWriters(paths.folder);
  const manifest = monitor.stop();
  const atNs = Number(endedNs - BigInt(manifest.origin));
  try {
    const endlessStalls = readEndlessStalls(paths.folder, stillRunning);
    writeManifest(paths.folder, { ...manifest, ended: { atNs, ...ended }, ...(endlessStalls.length === 0 ? {} : { endlessStalls }) });
    const run = readRunFolder(paths.folder, (thread) => monitor.endOf(thread));
    if (run.damage !== null) throw new Error(run.damage);
    const trace = writePrivateFile(paths.file, packRun(run), () => chooseTracePath(paths.file, previousTrace));
    removeRunFolder(paths.folder);
    const failure = trace === paths.file ? null : `${paths.file}: was written by another run at the same time; this trace is ${trace}`;
    return { trace, failure, stillRunning };
  } catch (error) {
    const trace = existsSync(paths.folder) ? paths.folder : null;
    const failure =
      trace === null
        ? `${paths.folder}: was deleted while the program ran, so there is no trace; --out can write it to another folder`
        : `${paths.file}: cannot be written: ${describeSystemError(error)}; the recorded data is in ${trace}`;
    return { trace, failure, stillRunning };
  }
}
