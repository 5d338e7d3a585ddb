// Packs what the folder of a run contains at this moment into a trace file, while the program continues.

import { copyFileSync, linkSync, mkdtempSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { RunManifest } from '../../model/launch.ts';
import type { Trigger } from '../../model/triggers.ts';
import { writePrivateFile } from '../atomicFile.ts';
import { readCurrentStalls } from '../endlessStalls.ts';
import { packRun } from '../packRun.ts';
import { readRunFolder } from '../readRecordedRun.ts';
import { listSegments, writeManifest } from '../runFolder.ts';
import { chooseTracePath, fileVersion } from '../tracePath.ts';

/**
 * @param manifest - of the new trace
 * @param replaces - whether an existing `file` is replaced; otherwise the trace gets a number
 * @returns the path of the trace
 * @throws the Node.js system error
 */
export function saveSnapshot(folder: string, manifest: RunManifest, file: string, replaces = false): string {
  const previous = replaces ? fileVersion(file) : null;
  const snapshot = mkdtempSync(join(folder, 'saving-'));
  try {
    for (const { path } of listSegments(folder)) keepSegment(path, join(snapshot, basename(path)));
    writeManifest(snapshot, manifest);
    const run = readRunFolder(snapshot);
    // A running thread has written more while its file was read. That is not an incomplete frame.
    const threads = manifest.ended === undefined ? run.threads.map((thread) => ({ ...thread, cutBytes: 0 })) : run.threads;
    return writePrivateFile(file, packRun({ ...run, threads }), () => chooseTracePath(file, previous));
  } finally {
    rmSync(snapshot, { recursive: true, force: true });
  }
}

/** The manifest of a trace that is saved at `savedNs`, while the program runs. @throws the Node.js system error */
export function describeSnapshot(folder: string, manifest: RunManifest, trigger: Trigger, savedNs: number): RunManifest {
  const endlessStalls = readCurrentStalls(folder);
  return { ...manifest, trigger, savedNs, ...(endlessStalls.length === 0 ? {} : { endlessStalls }) };
}

/** A second name keeps a segment readable when its thread deletes it. Some volumes have no hard links. */
function keepSegment(path: string, to: string): void {
  try {
    linkSync(path, to);
  } catch {
    try {
      copyFileSync(path, to);
    } catch (error) {
      // Otherwise it has just expired, and readers count its records as dropped.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }
}
