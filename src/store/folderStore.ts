// A store in a folder, which several machines may share. Only the user who writes an object, and their group, can read it.

import { randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { removeTemporaryFile } from '../ownFiles/ownFiles.ts';
import { temporaryPrefix } from '../ownFiles/ownNames.ts';
import { checkSize, type ObjectStore } from './objectStore.ts';

/** Nothing here is synchronous, because a network drive may hang. */
export function openFolderStore(root: string): ObjectStore {
  return {
    async put(key, bytes, signal) {
      const file = join(root, key);
      await makeFolders(dirname(file));
      const temporary = join(dirname(file), `.${temporaryPrefix}${randomUUID()}`);
      try {
        await writeFile(temporary, bytes, { mode: 0o640, flag: 'wx', signal });
        await rename(temporary, file);
      } finally {
        await removeTemporaryFile(temporary);
      }
    },
    async get(key, maxBytes, signal) {
      checkSize(key, (await stat(join(root, key))).size, maxBytes);
      return readFile(join(root, key), { signal });
    },
    list: (prefix, after) => listFolder(root, prefix, after),
    close: () => {},
  };
}

/** Not with the option `recursive`, which never returns for some paths, such as those in /proc. */
async function makeFolders(folder: string, hasParent = false): Promise<void> {
  try {
    await mkdir(folder, 0o770);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return;
    if (code !== 'ENOENT' || hasParent || dirname(folder) === folder) throw error;
    await makeFolders(dirname(folder));
    await makeFolders(folder, true);
  }
}

/** Skips links and temporary files. */
async function* listFolder(root: string, prefix: string, after: string): AsyncGenerator<string> {
  const entries = await readdir(join(root, prefix), { withFileTypes: true }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return [];
    throw error;
  });
  const kept = entries.filter((entry) => !entry.name.startsWith('.') && (entry.isFile() || entry.isDirectory()));
  for (const key of kept.map((entry) => `${prefix}${entry.name}${entry.isDirectory() ? '/' : ''}`).sort()) {
    if (key <= after && !(key.endsWith('/') && after.startsWith(key))) continue;
    if (key.endsWith('/')) yield* listFolder(root, key, after);
    else yield key;
  }
}
