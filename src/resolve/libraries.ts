// The entry point of the bundle with the small libraries that the tracer loads at their first use.

import { minimatch } from 'minimatch';

export { decode as decodeMappings, encode as encodeMappings } from '@jridgewell/sourcemap-codec';
export { parse as parseJsonWithComments } from 'jsonc-parser';

const ignoresCase = process.platform === 'win32' || process.platform === 'darwin';

/** Uses the same library and options as `path.matchesGlob`. */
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
