// Password hashes occupy the libuv thread pool, and a file operation has to wait.

import { pbkdf2 } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { promisify } from 'node:util';

async function hash(password: string): Promise<void> {
  // trace-concurrency-ignore slow-await -- the hash is meant to be slow
  await promisify(pbkdf2)(password, 'salt', 600_000, 64, 'sha512'); // finds: pool-size: hash filled the libuv thread pool (size 4) with crypto pbkdf2 requests, so fs requests waited up to … for a thread.
}

async function checkFile(): Promise<void> {
  await stat(import.meta.filename);
}

await Promise.all([...['a', 'b', 'c', 'd'].map(hash), checkFile()]);
