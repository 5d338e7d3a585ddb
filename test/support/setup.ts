// Runs before each test file: gives all property tests their seed, and shares compiled modules between the workers of all suites.

import { enableCompileCache } from 'node:module';
import fc from 'fast-check';
import { compileCacheFolder } from './compileCache.ts';
import { seed } from './seed.ts';

fc.configureGlobal({ seed });
// Unlike NODE_COMPILE_CACHE, this does not apply to the programs that tests start.
enableCompileCache(compileCacheFolder);
