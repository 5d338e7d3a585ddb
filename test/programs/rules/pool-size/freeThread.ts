// A slow hash leaves threads of the pool free.

import { pbkdf2 } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { promisify } from 'node:util';

async function hash(password: string): Promise<void> {
  // trace-concurrency-ignore slow-await -- the hash is meant to be slow
  await promisify(pbkdf2)(password, 'salt', 300_000, 64, 'sha512');
}

async function checkFile(): Promise<void> {
  await stat(import.meta.filename);
}

await Promise.all([...['a'].map(hash), checkFile()]);
