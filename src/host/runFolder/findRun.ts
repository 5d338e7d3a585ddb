// Finds the folder of the run that a process records into.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parseSegmentFileName, tracesFolderName } from '../../model/contract/launch.ts';
import { listOpenFiles } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { liveWriters } from './writers.ts';

const maxListings = 3;

/** Null if there is none, or the process belongs to another user. Without `/proc`, only the default traces folder of `cwd` is searched. */
export function findRunOfProcess(pid: number, cwd: string): string | null {
  return valueOrNull(() => (process.platform === 'linux' ? findByOpenFiles(pid) : findInTraces(pid, join(cwd, tracesFolderName))) ?? null);
}

function findByOpenFiles(pid: number): string | undefined {
  const segment = findOpenSegment(pid);
  if (segment === undefined) return undefined;
  // The process may be in a container, with a file system of its own.
  return existsSync(dirname(segment)) ? dirname(segment) : join(`/proc/${pid}/root`, dirname(segment));
}

/**
 * Each thread keeps its segment open. But the descriptors can't be read at one instant: if a thread starts its next segment meanwhile,
 * the new one is not in the list, and the listed one is closed. The next list has it.
 */
export function findOpenSegment(pid: number): string | undefined {
  for (let listing = 0; listing < maxListings; listing++) {
    const segment = listOpenFiles(pid).find((path) => parseSegmentFileName(basename(path)) !== null);
    if (segment !== undefined) return segment;
  }
  return undefined;
}

function findInTraces(pid: number, traces: string): string | undefined {
  return readdirSync(traces, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(traces, name))
    .find((folder) => liveWriters(folder).includes(pid));
}
