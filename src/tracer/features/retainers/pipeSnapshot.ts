// Takes a heap snapshot, and passes it through a pipe to another process, which finds the holders of the pending promises.

import { type ChildProcess, spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { performance } from 'node:perf_hooks';
import { getHeapSnapshot } from 'node:v8';
import { type HolderReport, reportSuffix } from '../../../model/contract/holders.ts';
import { join } from '../../base/joinPath.ts';
import { readFileSync, statSync } from '../../base/originalFs.ts';
import { removeUnobserved } from '../../base/removeUnobserved.ts';

interface Pipe {
  readonly _handle: { setBlocking(isBlocking: boolean): void };
}

/** The reader needs less time than the snapshot, but has to start first. */
const minWaitMs = 10_000;
const pollMs = 5;
// Captured at startup, because the program may replace them.
const { execPath, pid } = process;
const { wait } = Atomics;
// With `--variables`, the global one writes a record, which would add the time of the snapshot to each open wait.
const SharedMemory = globalThis.SharedArrayBuffer;
const { parse } = JSON;
const now = performance.now.bind(performance);
const [takeSnapshot, runProcess] = [getHeapSnapshot, spawnSync];
const isWindows = process.platform === 'win32';
const ignore = (): void => {};

/** Blocks the thread. Null if the reader has failed. @throws if no process can be started */
export function pipeSnapshot(bundles: string, runFolder: string, includedPaths: readonly string[] = []): HolderReport | null {
  const file = join(runFolder, pid + reportSuffix);
  (isWindows ? passWhole : passInChunks)([join(bundles, 'holders.cjs'), file, ...includedPaths], file);
  if (!exists(file)) return null;
  const report = parse(readFileSync(file, 'utf8')) as HolderReport | null;
  removeUnobserved(file);
  return report;
}

/** Returns when the reader has written `file`, or has been given up. */
function passInChunks(args: readonly string[], file: string): void {
  const startMs = now();
  const reader = startReader(args);
  const input = reader.stdin!.on('error', ignore);
  try {
    (input as unknown as Pipe)._handle.setBlocking(true);
    forEachChunk((chunk) => input.errored === null && input.write(chunk));
    const untilMs = 2 * now() - startMs + minWaitMs;
    const cell = new Int32Array(new SharedMemory(4));
    while (!exists(file) && exists(dirname(file)) && input.errored === null && now() < untilMs) wait(cell, 0, 0, pollMs);
  } finally {
    input.destroy();
    reader.kill('SIGKILL');
  }
}

/**
 * On Windows, a blocking write to a child stays pending, and keeps the process from ending. Holding the whole snapshot is affordable
 * there, because only small heaps get one.
 */
function passWhole(args: readonly string[]): void {
  const startMs = now();
  const chunks: Uint8Array[] = [];
  forEachChunk((chunk) => chunks.push(chunk));
  runProcess(execPath, args, {
    input: Buffer.concat(chunks),
    env: { ELECTRON_RUN_AS_NODE: '1' },
    stdio: ['pipe', 'ignore', 'ignore'],
    timeout: Math.ceil(now() - startMs) + minWaitMs,
    windowsHide: true,
  });
}

function forEachChunk(use: (chunk: Uint8Array) => unknown): void {
  const snapshot = takeSnapshot({ exposeNumericValues: true });
  // One call of `read` produces all chunks, which the stream would keep.
  snapshot.push = (chunk: Uint8Array | null): boolean => {
    if (chunk !== null) use(chunk);
    return true;
  };
  snapshot.read();
  snapshot.destroy();
}

function exists(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false }) !== undefined;
}

/** Not by `spawn`, which tests often replace. Detached, so that Ctrl+C does not reach it. It ends when this process does. */
function startReader(args: readonly string[]): ChildProcess {
  const reader = new (process.getBuiltinModule('node:child_process').ChildProcess)().on('error', ignore);
  const options = {
    file: execPath,
    args: [execPath, ...args],
    envPairs: ['ELECTRON_RUN_AS_NODE=1'],
    detached: true,
  };
  (reader as unknown as { spawn(options: object): void }).spawn({ ...options, stdio: ['pipe', 'ignore', 'ignore'] });
  reader.unref();
  return reader;
}
