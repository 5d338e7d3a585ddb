// Limits the age and size of the user's cache of compiled code and instrumented source.

import { lstatSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { valueOrNull } from '../valueOrNull.ts';
import { openPrivateFolder } from './cacheFolder.ts';

const dayMs = 86_400_000;
const maxUnusedMs = 30 * dayMs;
const maxBytes = 100e6;
/** Its modification time is that of the last pruning. */
const stampName = 'pruned';
/** The entries of the tracer, and the temporary files of killed processes. */
const entryName = /^[a-z\d]{23,}\.(?:code|json)(?:\.\d+-\d+)?$/;

interface Entry {
  readonly path: string;
  readonly bytes: number;
  /** Most file systems update the access time once a day. Without it, entries are created again after their maximum age. */
  readonly usedMs: number;
}

/** Deletes the entries that were used longest ago. Does so at most once a day, because it is O(entries). @throws the Node.js system error */
export function pruneCache(folder: string): void {
  const stamp = join(folder, stampName);
  const prunedMs = lstatSync(stamp, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (Math.abs(Date.now() - prunedMs) < dayMs || openPrivateFolder(folder) === null) return;
  writeFileSync(stamp, '', { mode: 0o600 });
  let total = 0;
  for (const { path, bytes, usedMs } of listEntries(folder).sort((a, b) => b.usedMs - a.usedMs)) {
    total += bytes;
    if (total > maxBytes || Date.now() - usedMs > maxUnusedMs) rmSync(path, { force: true });
  }
}

function listEntries(folder: string): Entry[] {
  // Earlier versions have cached the command line there.
  const launcher = join(folder, 'launcher');
  const ofTracer = readdirSync(folder).flatMap((name) => (entryName.test(name) ? join(folder, name) : []));
  const ofLauncher = valueOrNull(() => readdirSync(launcher, { recursive: true, encoding: 'utf8' })) ?? [];
  return [...ofTracer, ...ofLauncher.map((name) => join(launcher, name))].flatMap((path) => {
    const status = lstatSync(path, { throwIfNoEntry: false });
    return status?.isFile() ? [{ path, bytes: status.size, usedMs: Math.max(status.atimeMs, status.mtimeMs) }] : [];
  });
}
