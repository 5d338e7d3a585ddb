// Limits the age and size of the user's cache of compiled code and instrumented source.

import { lstatSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { isCacheEntryName, isTemporaryName } from '../../ownFiles/ownNames.ts';
import { openPrivateFolder } from './cacheFolder.ts';

const dayMs = 86_400_000;
const maxUnusedMs = 30 * dayMs;
/** With `--deep`, the packages of one small application take about 60 MB. */
const maxBytes = 1e9;
/** Its modification time is that of the last pruning. */
const stampName = 'pruned';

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
    if (total > maxBytes || Date.now() - usedMs > maxUnusedMs) removeOwn(path);
  }
}

/** The entries of the tracer, and the temporary files of killed processes. */
function listEntries(folder: string): Entry[] {
  const names = readdirSync(folder).filter((name) => isCacheEntryName(name) || isTemporaryName(name));
  return names.flatMap((name) => {
    const path = join(folder, name);
    const status = lstatSync(path, { throwIfNoEntry: false });
    return status?.isFile() ? [{ path, bytes: status.size, usedMs: Math.max(status.atimeMs, status.mtimeMs) }] : [];
  });
}
