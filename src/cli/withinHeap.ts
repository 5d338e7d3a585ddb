// Runs a command that may exhaust the heap in a child process, because V8 ends a process without memory before it can say anything.

import { spawnSync } from 'node:child_process';
import { getHeapStatistics } from 'node:v8';
import { UsageError } from '../host/options/usageError.ts';

/** The child knows itself by this name. */
const childName = 'trace-concurrency-child';

/**
 * Calls `run` if the heap certainly has room for `maxBytes`. Otherwise, a child process runs the same command line.
 * @throws UsageError with `advice` if the child has run out of memory
 */
export function runWithinHeap(subcommand: string, maxBytes: number, advice: string, run: () => void): void {
  const isOwnProcess = process.argv[2] === subcommand && process.argv0 !== childName;
  if (!isOwnProcess || maxBytes < getHeapStatistics().heap_size_limit) return run();

  const args = [...process.execArgv, ...process.argv.slice(1)];
  const child = spawnSync(process.execPath, args, { argv0: childName, stdio: ['inherit', 'inherit', 'pipe'], encoding: 'utf8' });
  if (child.error !== undefined) return run();
  if (child.stderr.includes('JavaScript heap out of memory'))
    throw new UsageError(`the trace needs more memory than Node.js may use; ${advice}, or raise --max-old-space-size in NODE_OPTIONS`);
  process.stderr.write(child.stderr);
  if (child.signal !== null) process.kill(process.pid, child.signal);
  process.exitCode = child.status ?? undefined;
}
