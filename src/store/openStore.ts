// Chooses the kind of store by its location.

import { openFolderStore } from './folderStore.ts';
import type { ObjectStore } from './objectStore.ts';
import { openS3Store } from './s3Store.ts';

export function openStore(location: string): ObjectStore {
  const [, bucket, prefix] = /^s3:\/\/([^/]+)\/*(.*?)\/*$/.exec(location) ?? [];
  return bucket === undefined ? openFolderStore(location) : openS3Store(bucket, prefix === '' ? '' : `${prefix}/`);
}
