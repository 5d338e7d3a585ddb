// Matches paths against globs, with the library and the rules of `path.matchesGlob`. The entry point of a bundle of the tracer.

import { minimatch } from 'minimatch';

const ignoresCase = process.platform === 'win32' || process.platform === 'darwin';

export function matchesGlob(path: string, glob: string): boolean {
  return minimatch(path, glob, {
    nocase: ignoresCase,
    nocaseMagicOnly: true,
    nocomment: true,
    nonegate: true,
    optimizationLevel: 2,
    windowsPathsNoEscape: true,
  });
}
