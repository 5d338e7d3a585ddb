// Loads a trace, or only its totals, from a file or the folder of a run.

import { statSync } from 'node:fs';
import { getHeapSpaceStatistics } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import type { RunManifest } from '../../model/contract/launch.ts';
import { readVersion } from '../../model/stored/decodeContainer.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { divideRun, excerptOf, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { RunTotals } from '../../model/trace/runTotals.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { replay } from '../../replay/replay.ts';
import { totalsOf } from '../../replay/totals/runTotals.ts';
import { openSource } from '../files/fileBytes.ts';
import { liveWriters } from '../runFolder/writers.ts';
import { changeV8 } from '../system/v8Flags.ts';
import { readRecordedRun } from './readRecordedRun.ts';

interface OpenedTrace {
  readonly trace: Trace;
  /** Describes the damage and its position; null if there is none. Records after it are missing. */
  readonly damage: string | null;
}

/** Chooses the part of a run to load. */
type ChoosePart = (run: RecordedRun) => RecordedRun;

/**
 * `path`: a `.ctrace` file or the folder of a run, finished or not.
 * @throws HostError INPUT_MISSING; TraceFormatError if it contains no part of a trace; the errors of `choosePart`
 */
export function loadTrace(path: string, choosePart: ChoosePart = (run) => run): OpenedTrace {
  const run = choosePart(readRecordedRun(path));
  const trace = replay(run.manifest, run.threads, { live: isLive(path, run.manifest) });
  // An export creates so much garbage that it needs more room for new objects: see `limitNewObjects`.
  if (isMainThread && countRecords(run) > maxRecordsInUsualHeap) changeV8('collectEarly');
  return { trace, damage: run.damage };
}

/** Like {@link loadTrace}, but leaves memory for a second trace. Of a long run, loads the first part, because runs are aligned from their start. */
export function loadForComparison(path: string, beforeReplay?: (part: RecordedRun) => void): OpenedTrace {
  const whole = readRecordedRun(path);
  const run = excerptOf(whole, divideRun(whole, maxLoadedRecords / 2)[0]!);
  beforeReplay?.(run);
  // Two smaller traces need no more memory than two packed ones of the largest size, and are faster to read.
  const compacts = countRecords(run) > maxLoadedRecords / 4 || 'if dense';
  return { trace: replayRun(path, run, compacts), damage: run.damage };
}

/** `run`: the run at `path`, or an excerpt of it. `compacts`: see `ReplayOptions`. */
export function replayRun(path: string, run: RecordedRun, compacts: true | 'if dense' = 'if dense'): Trace {
  keepHeapSmall(run);
  const trace = replay(run.manifest, run.threads, { live: isLive(path, run.manifest), compacts });
  if (isMainThread && trace.lanes.length > maxLanesInUsualHeap) changeV8('collectEarly');
  return trace;
}

/** Up to this size, time matters more than memory. */
const maxRecordsInUsualHeap = 1_000_000;
/** A lane is a few records, but many objects. */
const maxLanesInUsualHeap = 50_000;
/** With more threads, most new objects stay alive, so that frequent garbage collections cost time and save no memory. */
const maxThreadsInSmallHeap = 1000;

/**
 * For the rest of the process, which makes other work a little slower. V8 would reserve more than 100 MB for new objects, and let the other
 * ones grow to four times their size before it collects them.
 */
function keepHeapSmall({ threads }: RecordedRun): void {
  // A worker shares the flags with the process of the editor.
  if (!isMainThread || countRecords({ threads }) <= maxRecordsInUsualHeap) return;
  changeV8('collectEarly');
  if (threads.length <= maxThreadsInSmallHeap) changeV8('keepNewSpace');
}

/** Enough for work that creates much garbage. */
const maxBytesOfNewObjects = 30e6;

/** Lets the room for new objects grow no further once it has that size. To be called repeatedly. */
export function limitNewObjects(): void {
  const size = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space')?.space_size ?? 0;
  if (isMainThread && size >= maxBytesOfNewObjects) changeV8('keepNewSpace');
}

interface OpenedTotals {
  readonly totals: RunTotals;
  /** Undefined for a long run. */
  readonly trace: Trace | undefined;
  /** The version of the format in which the run is stored. */
  readonly format: number;
  /** Like {@link OpenedTrace.damage}. */
  readonly damage: string | null;
}

/**
 * Like {@link loadTrace}, but only sums up a long run, in less than half of the time and a fraction of the memory. Also calls {@link keepHeapSmall}.
 * @param ofTrace - for a short run, and for one that a debugger has stopped. These are loaded as a trace.
 */
export function loadTotals(path: string, ofTrace: (trace: Trace) => RunTotals): OpenedTotals {
  const run = readRecordedRun(path);
  keepHeapSmall(run);
  // A file that was packed from the folder of an earlier release has a later version than its manifest.
  const format = statSync(path).isDirectory() ? run.manifest.version : readVersion(openSource(path));
  if (countRecords(run) > maxRecordsInUsualHeap || run.threads.length > maxThreadsInSmallHeap) {
    const totals = totalsOf(run.manifest, run.threads, { live: isLive(path, run.manifest), onProgress: limitNewObjects });
    if (!totals.includesPauses) return { totals, trace: undefined, format, damage: run.damage };
  }
  const trace = replayRun(path, run);
  return { totals: ofTrace(trace), trace, format, damage: run.damage };
}

export function isLive(path: string, { ended }: RunManifest): boolean {
  return ended === undefined && statSync(path).isDirectory() && liveWriters(path).length > 0;
}
