// Samples and monitors a run while its program runs, and then packs it.

import { existsSync } from 'node:fs';
import type { RecordingLimits, RunManifest } from '../../model/contract/launch.ts';
import { fullFileBytes } from '../../model/stored/segmentLimits.ts';
import { describeSystemError } from '../errors.ts';
import { writePrivateFile } from '../files/atomicFile.ts';
import { cacheFolder } from '../files/cacheFolder.ts';
import { pruneCache } from '../files/pruneCache.ts';
import { FlightRecorder, type SaveListener } from '../flight/flightRecorder.ts';
import { limitSavedTraces, savedTracePath } from '../flight/savedTraces.ts';
import { withSnapshot } from '../flight/saveSnapshot.ts';
import { readEndlessStalls } from '../runFolder/present.ts';
import { type RunPaths, removeRunFolder, runTimeNs, writeManifest } from '../runFolder/runFolder.ts';
import { claimRun } from '../runFolder/supervisor.ts';
import { awaitWriters } from '../runFolder/writers.ts';
import { type Sampling, startSampling } from '../sampling/sampler.ts';
import { writeLifetimes } from '../sampling/writeLifetimes.ts';
import { EarlyPacker } from '../traces/earlyPacker.ts';
import { packRun } from '../traces/packRun.ts';
import { readRecordedRun, readRunFolder } from '../traces/readRecordedRun.ts';
import { chooseTracePath, fileVersion } from '../traces/tracePath.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { Pace } from './pace.ts';
import { RunMonitor } from './runMonitor.ts';

interface RunExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** Default: now. */
  readonly atNs?: number;
  /** After this Ctrl+C, `cmd.exe` has waited for an answer of the user. The run ends then, or when its last traced process was seen. */
  readonly interruptedNs?: number | null;
}

export interface PackedRun {
  /** The trace file, or the folder of the run if writing the file failed; null if the program has deleted that folder, or no trace was wanted. */
  readonly trace: string | null;
  /** Why the trace is not in the requested file, and where it is, on one line; null if it is there. */
  readonly failure: string | null;
  /** Pids of traced processes that were still running when the trace was written. */
  readonly stillRunning: readonly number[];
  /** Masks the secrets that only the program has known, for its captured output. */
  readonly maskReported?: ((text: string) => string) | undefined;
}

export interface SaveOptions extends SaveListener {
  /** Whether the last trace is only written if it has a trigger. It is then named and limited like the traces of other triggers. */
  readonly needsTrigger?: boolean;
}

export interface Supervision {
  /** To be called before this process stops the program. Notes the time, and which processes still run. */
  noteStop(): void;
  /** To be called when the program has ended. Writes the trace, and reports errors in its result. */
  finish(ended: RunExit): Promise<PackedRun>;
}

/** @param program - pid of the program; null if it has already ended */
export function superviseRun(
  paths: RunPaths,
  manifest: RunManifest,
  limits: RecordingLimits,
  program: number | null,
  saving: SaveOptions = {},
  pace: Pace = new Pace(),
): Supervision {
  claimRun(paths.folder);
  const previousTrace = fileVersion(paths.file);
  const isSampled = program !== null && manifest.machine.unsampled === undefined;
  // A flight recorder runs for days. Other runs are checked steadily, which also finds the short processes that a shell starts.
  const sampler = isSampled ? startSampling(samplingOf(paths, manifest, limits), limits.saveOn === undefined ? null : pace) : null;
  const monitor = new RunMonitor(paths.folder, limits, manifest, program, pace);
  const recorder = new FlightRecorder(paths.folder, limits, saving, pace);
  const packer = new EarlyPacker(paths.folder, manifest);
  // A ring would soon drop what has been packed.
  const stopPacking = limits.keepNs === null && saving.needsTrigger !== true ? keepPacking(packer, pace) : undefined;
  valueOrNull(() => pruneCache(cacheFolder(process.env, process.platform)));
  let stoppedNs: number | undefined;
  const noteStop = (): void => {
    stoppedNs = runTimeNs(manifest);
    monitor.look();
  };
  const finish = async ({ interruptedNs = null, ...exit }: RunExit): Promise<PackedRun> => {
    sampler?.stop();
    stopPacking?.();
    const seenNs = [...monitor.seenNs.values()].reduce((latest, timeNs) => Math.max(latest, timeNs), 0);
    const atNs = interruptedNs === null ? runTimeNs(manifest) : Math.max(interruptedNs, seenNs);
    const ended = { atNs, ...exit, ...(stoppedNs !== undefined && { stoppedNs }) };
    const trigger = recorder.stop(ended);
    const stillRunning = await awaitWriters(paths.folder);
    const last = { ...monitor.stop(), ended, ...(trigger === null ? {} : { trigger }) };
    if (manifest.machine.unsampled !== undefined && seenNs > 0)
      valueOrNull(() => writeLifetimes(paths.folder, manifest.runId, monitor.seenNs));
    const upload = async (packed: PackedRun): Promise<PackedRun> => {
      if (packed.trace !== null) await recorder.uploads?.finish((use) => use(readRecordedRun(packed.trace!)), packed.trace);
      return packed;
    };
    if (saving.needsTrigger !== true) return upload(pack(paths, previousTrace, last, monitor, packer, stillRunning, saving));
    if (trigger === null) {
      await recorder.uploads?.finish((use) => withSnapshot(paths.folder, last, use));
      removeRunFolder(paths.folder);
      return { trace: null, failure: null, stillRunning };
    }
    const file = chooseTracePath(
      savedTracePath(paths.folder, trigger.kind, new Date(Date.parse(manifest.startedAt) + ended.atNs / 1e6)),
      null,
    );
    const packed = pack({ ...paths, file }, null, last, monitor, packer, stillRunning, saving);
    valueOrNull(() => limitSavedTraces(file, limits));
    return upload(packed);
  };
  return { noteStop, finish };
}

const packingIntervalMs = 500;
/** Samples and signals wait meanwhile. */
const maxPackingMs = 20;

/** Returns a function that stops it. */
function keepPacking(packer: EarlyPacker, pace: Pace): () => void {
  const pass = (): void => {
    cancel = pace.after(packer.advance(maxPackingMs) ? maxPackingMs : packingIntervalMs, pass);
  };
  let cancel = pace.after(packingIntervalMs, pass);
  return () => cancel();
}

function samplingOf({ folder }: RunPaths, { runId, origin, machine }: RunManifest, limits: RecordingLimits): Sampling {
  return { folder, runId, origin: BigInt(origin), cpus: machine.cpus, maxFileBytes: fullFileBytes(limits), proc: '/proc' };
}

/** `previousTrace`: version of the trace file when the run started. */
function pack(
  paths: RunPaths,
  previousTrace: string | null,
  manifest: RunManifest,
  monitor: RunMonitor,
  packer: EarlyPacker,
  stillRunning: readonly number[],
  { onProgress }: SaveOptions,
): PackedRun {
  try {
    const endlessStalls = readEndlessStalls(paths.folder, stillRunning);
    writeManifest(paths.folder, { ...manifest, ...(endlessStalls.length === 0 ? {} : { endlessStalls }) });
    const run = readRunFolder(paths.folder, (thread) => monitor.endOf(thread), packer.finalSegments);
    if (run.damage !== null) throw new Error(run.damage);
    const choosePath = (): string => chooseTracePath(paths.file, previousTrace);
    const trace = packer.finish(run, choosePath, onProgress) ?? writePrivateFile(paths.file, packRun(run, onProgress), choosePath);
    removeRunFolder(paths.folder);
    const failure =
      trace === paths.file ? null : `${paths.file}: was written by the program or another process during the run; this trace is ${trace}`;
    return { trace, failure, stillRunning, maskReported: run.maskReported };
  } catch (error) {
    packer.discard();
    const trace = existsSync(paths.folder) ? paths.folder : null;
    const failure =
      trace === null
        ? `${paths.folder}: was deleted while the program ran, so there is no trace; --out can write it to another folder`
        : `${paths.file}: cannot be written: ${describeSystemError(error)}; the recorded data is in ${trace}`;
    return { trace, failure, stillRunning };
  }
}
