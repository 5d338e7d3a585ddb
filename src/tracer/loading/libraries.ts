// Calls the small libraries of src/resolve/libraries.ts, whose bundle most runs never load.

import { join } from '../base/joinPath.ts';
import { LazyBundle } from './lazyBundle.ts';

interface Libraries {
  /** Node's own matcher draws random numbers at its first use, which would change the seeded numbers of a recorded replay. */
  matchesGlob(path: string, glob: string): boolean;
  parseJsonWithComments<Value>(text: string): Value;
  /** Returns the segments of each line of a source map. The first number of a segment is its generated column. */
  decodeMappings(mappings: string): [number, ...number[]][][];
  encodeMappings(lines: number[][][]): string;
}

let bundle: LazyBundle<Libraries> | undefined;

/** To be called before the first file is loaded. `bundles` and `cache` are folders. */
export function locateLibraries(bundles: string, cache: string): void {
  bundle = new LazyBundle(join(bundles, 'libraries.cjs'), cache);
}

export const withLibraries = <T>(use: (libraries: Libraries) => T): T => bundle!.call(use);

export const matchesGlob = (path: string, glob: string): boolean => withLibraries((libraries) => libraries.matchesGlob(path, glob));
