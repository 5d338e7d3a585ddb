// Loads the command line with Node's cache of compiled code, because compiling it takes longer than most commands.

import { join } from 'node:path';
import { launcherCacheName, openCacheFolder, openPrivateFolder } from '../host/files/cacheFolder.ts';

const cache = openCacheFolder(process.env);
const folder = cache === null ? null : openPrivateFolder(join(cache, launcherCacheName));
// Node.js verifies checksums of the source and of the code. Older versions lack the function.
if (folder !== null) (require('node:module') as Partial<typeof import('node:module')>).enableCompileCache?.(folder);
require(join(__dirname, 'commandLine.cjs'));
