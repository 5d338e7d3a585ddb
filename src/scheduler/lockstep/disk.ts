// Tells the coordinator how files are about to change and when they are synced, so that a power cut can undo the rest.

import { sep } from 'node:path';
import type { FileChange } from '../../model/schedule/lockstep.ts';
import { intercept, type Method } from '../../tracer/base/patch.ts';
import type { FileLookup } from '../files/fileLookup.ts';
import { watchWrites } from '../files/realWrites.ts';
import type { LogLimit } from '../limitLog.ts';
import type { World } from './world.ts';

/** Call it before file operations are held, so that it sees them when they take place. */
export function simulateDisk(world: World, logLimit: LogLimit): FileLookup {
  const { internals, line, member } = world;
  const files = internals.binding('fs');
  const access = (files.access as Method).bind(files);
  let last = { key: '', sentLines: 0 };
  const onScratchChange = (change: FileChange): void => {
    const key = `${change.action} ${change.id} ${change.truncatesTo}`;
    // The coordinator examines the result when it gets the next line, so a series of like writes to one file is one change.
    if (change.id !== null && key === last.key && line.sentLines === last.sentLines) return;
    // The thread waits for the answer, so that the coordinator can read what the change replaces.
    line.ask('changeFile', { change, place: world.place });
    last = { key, sentLines: line.sentLines };
  };
  const lookup = watchWrites(internals, member.membership.folders, logLimit, { onScratchChange });
  for (const name of ['fsync', 'fdatasync'])
    intercept(files, name, (sync, self, args) => {
      const inode = typeof args[0] === 'number' ? lookup.inodeOf(args[0]) : undefined;
      if (inode === undefined || inode.type === 'other') return Reflect.apply(sync, self, args);
      line.tell({ kind: 'synced', id: inode.id });
      line.flush();
      // A real sync takes milliseconds, and no simulated power cut needs it. `access` succeeds in the same three ways.
      return access(sep, 0, ...args.slice(1));
    });
  return lookup;
}
