// Sorts the changes of files into those of real files, which are logged, and those in scratch folders.

import type { FileChange, WritableFolders } from '../../model/schedule/lockstep.ts';
import type { Internals } from '../internals.ts';
import type { LogLimit } from '../limitLog.ts';
import { FileCalls } from './fileCalls.ts';
import { FileLookup, isInside } from './fileLookup.ts';

/** Call it before file operations are held. */
export function watchWrites(
  internals: Internals,
  folders: WritableFolders,
  logLimit: LogLimit,
  onScratchChange?: (change: FileChange) => void,
): FileLookup {
  const lookup = new FileLookup(internals);
  const own = folders.own.map((folder) => lookup.realPathOf(folder));
  const scratch = folders.scratch.map((folder) => lookup.realPathOf(folder));
  new FileCalls(internals, lookup, (change) => {
    if (isInside(change.path, own)) return;
    if (isInside(change.path, scratch)) onScratchChange?.(change);
    else logLimit('realFile', change.path);
  });
  return lookup;
}
