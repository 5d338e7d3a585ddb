// The tracer's own matcher of globs.
//
// That of Node.js draws random numbers when it is first used. If the tracer used it, a recorded replay would get other seeded numbers
// than a plain one.

import { join } from '../base/joinPath.ts';
import { LazyBundle } from './lazyBundle.ts';

let bundle: LazyBundle<{ matchesGlob(path: string, glob: string): boolean }> | undefined;

/** To be called before the first file is loaded. `bundles` and `cache` are folders. */
export function locateGlobs(bundles: string, cache: string): void {
  bundle = new LazyBundle(join(bundles, 'globs.cjs'), cache);
}

export function matchesGlob(path: string, glob: string): boolean {
  return bundle!.call((globs) => globs.matchesGlob(path, glob));
}
