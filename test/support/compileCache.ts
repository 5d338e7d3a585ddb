// The environment for processes that load the TypeScript of this repository: only the first one strips its types.

import { join } from 'node:path';

export const compileCacheFolder: string = join(import.meta.dirname, '../../build/compileCache');

/** Not for traced programs, because users run them without a compile cache. */
export const withCompileCache: NodeJS.ProcessEnv = { ...process.env, NODE_COMPILE_CACHE: compileCacheFolder };
