// Runs before each test file: seeds the property tests, shares compiled modules between workers, and skips what the platform can't run.

import { enableCompileCache, flushCompileCache } from 'node:module';
import * as fc from 'fast-check';
import { beforeAll, beforeEach } from 'vitest';
import { isTestLeftOut } from '../../scripts/testing/skips.mjs';
import { compileCacheFolder } from './compileCache.ts';
import './directImports.ts';
import { seed } from './seed.ts';

fc.configureGlobal({ seed });
// Unlike NODE_COMPILE_CACHE, this does not apply to the programs that tests start.
enableCompileCache(compileCacheFolder);
// Otherwise the other workers would get the modules only when this one has ended.
beforeAll(() => flushCompileCache());

beforeEach(({ task, skip }) => {
  if (isTestLeftOut(task.fullTestName.replaceAll(' > ', ' '))) skip();
});
