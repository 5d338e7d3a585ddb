// A child process has a pool of one thread, so its DNS lookup waits for a key.

import { fork } from 'node:child_process';
import { pbkdf2 } from 'node:crypto';
import { lookup } from 'node:dns';

async function deriveKey(): Promise<void> {
  await new Promise((resolve) => pbkdf2('a', 'salt', 800_000, 64, 'sha512', resolve)); // finds: pool-size: deriveKey filled … (size 1) … so dns lookup requests waited …
}

if (process.send) await Promise.all([deriveKey(), new Promise((resolve) => lookup('localhost', resolve))]);
else fork(import.meta.filename, { env: { ...process.env, UV_THREADPOOL_SIZE: '1' } });
