// The names of the traces that triggers save, and the limit on their number and size.

import { lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { RecordingLimits } from '../../model/contract/launch.ts';
import { type TriggerKind, triggerKinds, triggerTraits } from '../../model/contract/triggers.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { isTemporaryName, timePrefix } from '../../ownFiles/ownNames.ts';
import { stemOfRunFolder } from '../traces/traceOnDisk.ts';
import { traceNameOf } from '../traces/tracesFolder.ts';

const maxTraces = 20;
/** The saved traces of a folder have at most this many times the size limit of the run. */
const maxSizeRatio = 4;

/** Traces that the user has saved by a command, or has renamed, are never deleted. */
const automaticKinds = triggerKinds.filter((kind) => triggerTraits[kind].option !== 'never');
const savedName = new RegExp(`${timePrefix.source}.*\\.on-(${automaticKinds.join('|')})(?:-\\d+)?\\.ctrace$`);

/** Next to the folder of the run: `2026-11-21T09-15-30-server.on-stall.ctrace`. */
export function savedTracePath(runFolder: string, kind: TriggerKind, now: Date): string {
  return join(dirname(runFolder), `${traceNameOf(basename(stemOfRunFolder(runFolder)).replace(timePrefix, ''), now)}.on-${kind}.ctrace`);
}

/**
 * Deletes saved traces next to `newest`, also those of earlier runs, until they are within their limits. The oldest of the most frequent
 * trigger go first, so that slow requests don't displace the trace of a crash. @throws the Node.js system error
 */
export function limitSavedTraces(newest: string, { bytes: runBytes }: RecordingLimits): void {
  const folder = dirname(newest);
  removeUnfinished(folder);
  let traces = readdirSync(folder).flatMap((name) => {
    const [path, kind] = [join(folder, name), savedName.exec(name)?.[1]];
    const status = kind === undefined ? undefined : lstatSync(path, { throwIfNoEntry: false });
    return status?.isFile() ? [{ path, kind, bytes: status.size, modifiedMs: status.mtimeMs }] : [];
  });
  traces.sort((a, b) => a.modifiedMs - b.modifiedMs);
  while (traces.length > maxTraces || traces.reduce((sum, { bytes }) => sum + bytes, 0) > (runBytes ?? Infinity) * maxSizeRatio) {
    const byKind = Map.groupBy(traces, ({ kind }) => kind);
    const mostFrequentFirst = [...byKind.values()].sort((a, b) => b.length - a.length).flat();
    const oldest = mostFrequentFirst.find(({ path }) => path !== newest);
    if (oldest === undefined) return;
    removeOwn(oldest.path);
    traces = traces.filter((trace) => trace !== oldest);
  }
}

const maxWritingMs = 600_000;
const unfinishedName = /^\..*\.on-[a-z\d-]+\.ctrace\./;

/** Deletes the temporary files of processes that were killed while they saved a trace. @throws the Node.js system error */
export function removeUnfinished(folder: string): void {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    if (unfinishedName.test(name) && isTemporaryName(name) && Date.now() - lstatSync(path).mtimeMs > maxWritingMs) removeOwn(path);
  }
}
