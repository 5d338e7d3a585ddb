// The user's cache folder for instrumented source. Programs execute its files, so no other user may be able to write them.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { isWritableOnlyBy } from '../../model/contract/fileModes.ts';
import { cacheFolderName } from '../../ownFiles/ownNames.ts';
import { platformCache } from '../system/paths.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { createFolders } from './createFolders.ts';

/** The folder may not exist yet. */
export function cacheFolder(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform): string {
  return join(platformCache(environment, platform), cacheFolderName);
}

/** Returns the cache folder like {@link openPrivateFolder}. Also null if the user has no home, as in some containers. */
export function openCacheFolder(environment: NodeJS.ProcessEnv): string | null {
  return valueOrNull(() => openPrivateFolder(cacheFolder(environment, process.platform)));
}

/** Creates the folder if necessary. Returns null if it can't be created, belongs to another user or can be written by others. */
export function openPrivateFolder(folder: string): string | null {
  return valueOrNull(() => {
    createFolders(folder, 0o700);
    return isWritableOnlyBy(process.geteuid?.(), statSync(folder)) ? folder : null;
  });
}
