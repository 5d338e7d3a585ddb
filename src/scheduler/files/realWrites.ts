// Sorts the changes of files into those of real files, which are logged, and those in scratch folders.

import { dirname, sep } from 'node:path';
import type { FileChange, WritableFolders } from '../../model/schedule/lockstep.ts';
import type { Internals } from '../internals.ts';
import type { LogLimit } from '../limitLog.ts';
import { FileCalls } from './fileCalls.ts';
import { FileLookup, isInside } from './fileLookup.ts';

/** Where npm, loaders and test runners keep their own logs and caches. */
const toolCaches =
  /\/(?:node_modules\/\.(?:cache|vite[^/]*)|\.npm|_cacache|_update-notifier-last-checked|_logs\/[^/]+-debug-\d+\.log)(?:\/|$)/;

export interface WriteListeners {
  readonly onScratchChange?: (change: FileChange) => void;
  readonly onChange?: (change: FileChange) => void;
  /** Whether the running call is the program's own. Its change of a cache then counts, because a later run would see it. */
  readonly isOfProgram?: () => boolean;
}

/** Call it before file operations are held. */
export function watchWrites(
  internals: Internals,
  folders: WritableFolders,
  logLimit: LogLimit,
  { onScratchChange, onChange, isOfProgram }: WriteListeners = {},
): FileLookup {
  const lookup = new FileLookup(internals);
  const own = folders.own.map((folder) => lookup.realPathOf(folder));
  const scratch = folders.scratch.map((folder) => lookup.realPathOf(folder));
  new FileCalls(internals, lookup, (change) => {
    if (isInside(change.path, own)) return;
    onChange?.(change);
    if (isInside(change.path, scratch)) onScratchChange?.(change);
    else if (!toolCaches.test(change.path.replaceAll(sep, '/')) || isOfProgram?.())
      logLimit('realFile', change.path, findOutermostMissing(change.path, lookup));
  });
  return lookup;
}

/** Null if the path exists. */
function findOutermostMissing(path: string, lookup: FileLookup): string | null {
  if (path === dirname(path) || lookup.inodeOf(path, false) !== undefined) return null;
  return findOutermostMissing(dirname(path), lookup) ?? path;
}
