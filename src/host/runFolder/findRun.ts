// Finds the folder of the run that a process records into.

import { existsSync, readdirSync, readlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parseSegmentFileName, tracesFolderName } from '../../model/contract/launch.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { liveWriters } from './writers.ts';

/** Null if there is none, or the process belongs to another user. Without `/proc`, only the default traces folder of `cwd` is searched. */
export function findRunOfProcess(pid: number, cwd: string): string | null {
  return valueOrNull(() => (process.platform === 'linux' ? findByOpenFiles(pid) : findInTraces(pid, join(cwd, tracesFolderName))) ?? null);
}

/** Each thread keeps its segment open. */
function findByOpenFiles(pid: number): string | undefined {
  const segment = readdirSync(`/proc/${pid}/fd`)
    .map((descriptor) => valueOrNull(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) ?? '')
    .find((path) => parseSegmentFileName(basename(path)) !== null);
  if (segment === undefined) return undefined;
  // The process may be in a container, with a file system of its own.
  return existsSync(dirname(segment)) ? dirname(segment) : join(`/proc/${pid}/root`, dirname(segment));
}

function findInTraces(pid: number, traces: string): string | undefined {
  return readdirSync(traces, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(traces, name))
    .find((folder) => liveWriters(folder).includes(pid));
}
