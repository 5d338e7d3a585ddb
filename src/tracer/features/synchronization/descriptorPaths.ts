// Finds out which of the paths that the program has opened a descriptor refers to. Only Linux has /proc, which tells it.

import { attempt } from '../../../model/attempt.ts';
import { fstatUnobserved, preserveStatValues } from '../../base/fstatUnobserved.ts';
import { readFileSync, readlinkSync, realpathSync, statSync } from '../../base/originalFs.ts';
import { modeOf } from '../../sources/fileModes.ts';

/** The maximum number of paths that are looked up in the file system for one descriptor. */
const maxComparedPaths = 8;
const realPath = realpathSync.native;

/** All methods throw if the descriptor is not open. */
export interface DescriptorPaths {
  /** So many paths are worth keeping for {@link find}. */
  readonly maxPaths: number;
  /** Returns one of the keys, or undefined. If there are many, not all are found. */
  find(descriptor: number, paths: ReadonlyMap<string, unknown>): string | undefined;
  /** Undefined if it is unknown. */
  isReadOnly(descriptor: number): boolean | undefined;
}

const fromProc: DescriptorPaths = {
  maxPaths: 500,
  find(descriptor, paths) {
    const real = readlinkSync(`/proc/self/fd/${descriptor}`);
    if (paths.has(real)) return real;
    return paths.size > maxComparedPaths ? undefined : findAmongFirst(paths, (path) => realPath(path) === real);
  },
  isReadOnly(descriptor) {
    const flags = /^flags:\s*([0-7]+)/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, 'latin1'))?.[1] ?? '';
    return modeOf(Number.parseInt(flags, 8)) === 'read';
  },
};

const byInode: DescriptorPaths = {
  maxPaths: maxComparedPaths - 1,
  find(descriptor, paths) {
    const { ino, size, birthtimeMs } = fstatUnobserved(descriptor);
    return findAmongFirst(paths, (path) => {
      const other = preserveStatValues(() => statSync(path, { throwIfNoEntry: false }));
      // Not the device, which Windows can report differently for a path. Its inode numbers lose their last bits in JavaScript.
      return other?.ino === ino && other.size === size && other.birthtimeMs === birthtimeMs;
    });
  },
  isReadOnly: () => undefined,
};

export function descriptorPathsOn(platform: NodeJS.Platform): DescriptorPaths {
  return platform === 'linux' ? fromProc : byInode;
}

function findAmongFirst(paths: ReadonlyMap<string, unknown>, matches: (path: string) => boolean): string | undefined {
  let found: string | undefined;
  let compared = 0;
  paths.forEach((_, path) => {
    if (found !== undefined || compared++ >= maxComparedPaths) return;
    attempt(() => {
      if (matches(path)) found = path;
    });
  });
  return found;
}
