// Packs what the folder of a run contains at this moment into a trace file, while the program continues. Writes nothing into that folder.

import { closeSync, constants, openSync } from 'node:fs';
import type { RunManifest } from '../../model/contract/launch.ts';
import type { Trigger } from '../../model/contract/triggers.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { writePrivateFile } from '../files/atomicFile.ts';
import { readCurrentStalls, withoutCuts } from '../runFolder/present.ts';
import { groupByThread, type ListedSegment, listSegments } from '../runFolder/runFolder.ts';
import { packRun } from '../traces/packRun.ts';
import { readThreads } from '../traces/readRecordedRun.ts';
import { chooseTracePath, fileVersion } from '../traces/tracePath.ts';

interface SnapshotOptions {
  /** Whether an existing file is replaced; otherwise the trace gets a number. */
  readonly replaces?: boolean;
  readonly onProgress?: (() => void) | undefined;
}

/**
 * @param manifest - of the new trace
 * @returns the path of the trace
 * @throws the Node.js system error
 */
export function saveSnapshot(folder: string, manifest: RunManifest, file: string, { replaces, onProgress }: SnapshotOptions): string {
  const previous = replaces === true ? fileVersion(file) : null;
  return withSnapshot(folder, manifest, (run) => writePrivateFile(file, packRun(run, onProgress), () => chooseTracePath(file, previous)));
}

/** The run can be read only until `use` returns. @throws the Node.js system error */
export function withSnapshot<Result>(folder: string, manifest: RunManifest, use: (run: RecordedRun) => Result): Result {
  const segments: Required<ListedSegment>[] = [];
  try {
    for (const segment of listSegments(folder)) segments.push(...openSegment(segment));
    const run = readThreads(manifest, groupByThread(segments));
    const threads = manifest.ended === undefined ? withoutCuts(run.threads) : run.threads;
    return use({ ...run, threads });
  } finally {
    for (const { descriptor } of segments) closeSync(descriptor);
  }
}

/** The manifest of a trace that is saved at `savedNs`, while the program runs. @throws the Node.js system error */
export function describeSnapshot(folder: string, manifest: RunManifest, trigger: Trigger | null, savedNs: number): RunManifest {
  const endlessStalls = readCurrentStalls(folder);
  return { ...manifest, ...(trigger && { trigger }), savedNs, ...(endlessStalls.length === 0 ? {} : { endlessStalls }) };
}

/** The owner of the folder may have replaced a segment by a link or a pipe since it was listed. */
const readFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

/** A descriptor keeps a segment readable when its thread deletes it. Empty if it has just expired: readers count its records as dropped. */
function openSegment(segment: ListedSegment): readonly Required<ListedSegment>[] {
  try {
    return [{ ...segment, descriptor: openSync(segment.path, readFlags) }];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}
