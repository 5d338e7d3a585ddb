// Finds the records of a run that has not written its trace file, because its launcher was killed or is still running.

import { readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { manifestFileName } from '../../model/contract/launch.ts';
import { openSource } from '../files/fileBytes.ts';
import { outFileName, stemOfRunFolder, stemOfTrace } from '../traces/traceOnDisk.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { liveWriters } from './writers.ts';

export interface UnpackedRun {
  readonly folder: string;
  readonly isRunning: boolean;
}

/** No file system has longer names. */
const maxNameBytes = 1024;

/** Returns the last run that was to write `file`, unless the file is newer. Never throws. */
export function findUnpackedRun(file: string): UnpackedRun | null {
  const stem = stemOfTrace(file);
  const [parent, name] = [dirname(stem), basename(stem)];
  const modifiedMs = (path: string): number => valueOrNull(() => statSync(path).mtimeMs) ?? 0;
  const [last] = (valueOrNull(() => readdirSync(parent)) ?? [])
    .filter((entry) => stemOfRunFolder(entry) === name || entry.startsWith(`${name}-`))
    .map((entry) => join(parent, entry))
    .filter((folder) => (readOut(folder) ?? (stemOfRunFolder(basename(folder)) === name ? basename(file) : null)) === basename(file))
    .map((folder) => ({ folder, atMs: modifiedMs(join(folder, manifestFileName)) }))
    .sort((a, b) => b.atMs - a.atMs);
  if (last === undefined || last.atMs <= modifiedMs(file)) return null;
  return { folder: last.folder, isRunning: (valueOrNull(() => liveWriters(last.folder).length) ?? 0) > 0 };
}

function readOut(folder: string): string | null {
  return valueOrNull(() => new TextDecoder().decode(openSource(join(folder, outFileName)).read(0, maxNameBytes)));
}
