// Starts workers on this machine, and replaces those that are stopped or killed.

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';

/** Returns a function that stops them. A worker that exits with an error has printed it, and is not replaced. */
export function startWorkers(count: number, redisUrl: string, args: readonly string[], onFailure: () => void): () => Promise<void> {
  const workers = new Set<ChildProcess>();
  let isStopping = false;

  function start(): void {
    // The URL can contain a password, which other users could see on a command line.
    const env = { ...process.env, REDIS_URL: redisUrl };
    const worker = fork(new URL('../main.ts', import.meta.url), ['worker', '--quiet', ...args], { env, stdio: ['ignore', 1, 2, 'ipc'] });
    workers.add(worker);
    worker.on('exit', (code) => {
      workers.delete(worker);
      if (isStopping) return;
      if (code === 1) onFailure();
      else start();
    });
  }

  for (let index = 0; index < count; index++) start();
  return async () => {
    isStopping = true;
    // Their results have been collected, and a graceful stop would wait for a Redis that is down.
    for (const worker of workers) worker.kill('SIGKILL');
    await Promise.all([...workers].map((worker) => once(worker, 'exit')));
  };
}
