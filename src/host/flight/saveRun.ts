// Saves a trace from the folder of a run on demand: of a running program, or of one that was killed with its launcher.

import type { RunManifest } from '../../model/launch.ts';
import { findExit } from '../adoptRun.ts';
import { readEndlessStalls } from '../endlessStalls.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { lastWriteNs, runTimeNs } from '../runFolder.ts';
import { liveWriters } from '../writers.ts';
import { isBeating } from './heartbeat.ts';
import { savedTracePath } from './savedTraces.ts';
import { describeSnapshot, saveSnapshot } from './saveSnapshot.ts';

/** Leaves the folder as it is. @returns the path of the trace. @throws HostError OUTPUT_UNWRITABLE */
export function saveRun(folder: string, manifest: RunManifest, out: string | undefined): string {
  const file = out ?? savedTracePath(folder, 'command', new Date());
  try {
    return saveSnapshot(folder, describeNow(folder, manifest), file, out !== undefined);
  } catch (error) {
    throw new HostError('OUTPUT_UNWRITABLE', `${file}: cannot be written: ${describeSystemError(error)}`, { cause: error });
  }
}

function describeNow(folder: string, manifest: RunManifest): RunManifest {
  if (manifest.ended !== undefined) return manifest;
  const runsHere = liveWriters(folder).length > 0;
  if (runsHere || isBeating(folder)) {
    // Another machine has another clock.
    const atNs = runsHere ? runTimeNs(manifest) : lastWriteNs(folder, manifest);
    return describeSnapshot(folder, manifest, { kind: 'command', atNs, durationNs: 0, detail: '' }, atNs);
  }
  if (manifest.adopted === undefined) return manifest;
  const endlessStalls = readEndlessStalls(folder, []);
  return { ...manifest, ended: findExit(folder, manifest, manifest.adopted.pid), ...(endlessStalls.length === 0 ? {} : { endlessStalls }) };
}
