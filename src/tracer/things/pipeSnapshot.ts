// Takes a heap snapshot, and passes it through a pipe to another process, which finds the holders of the pending promises.

import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { getHeapSnapshot } from 'node:v8';
import { type HolderReport, reportSuffix } from '../../model/contract/holders.ts';
import { readFileSync, statSync } from '../patching/originalFs.ts';
import { removeUnobserved } from '../patching/removeUnobserved.ts';

interface Pipe {
  readonly _handle: { setBlocking(isBlocking: boolean): void };
}

/** The reader needs less time than the snapshot, but has to start first. */
const minWaitMs = 10_000;
const pollMs = 5;
// Captured at startup, because the program may replace them.
const { execPath, pid } = process;
const { wait } = Atomics;
const { parse } = JSON;
const now = performance.now.bind(performance);
const takeSnapshot = getHeapSnapshot;
const ignore = (): void => {};

/** Blocks the thread. Null if the reader has failed. @throws if no process can be started */
export function pipeSnapshot(bundles: string, runFolder: string, includedPaths: readonly string[] = []): HolderReport | null {
  const file = join(runFolder, pid + reportSuffix);
  const startMs = now();
  const reader = startReader(join(bundles, 'holders.cjs'), file, includedPaths);
  const input = reader.stdin!.on('error', ignore);
  let hasFailed = false;
  const onWritten = (error?: Error | null): void => {
    hasFailed ||= error != null;
  };
  try {
    (input as unknown as Pipe)._handle.setBlocking(true);
    const snapshot = takeSnapshot({ exposeNumericValues: true });
    // One call of `read` produces all chunks, which the stream would keep.
    snapshot.push = (chunk: Uint8Array | null): boolean => {
      // `write` would queue all chunks after the first on Windows, where even a blocking write reports its end in a later turn.
      if (chunk !== null && !hasFailed) input._write(chunk, 'buffer' as BufferEncoding, onWritten);
      return true;
    };
    snapshot.read();
    snapshot.destroy();
    const untilMs = 2 * now() - startMs + minWaitMs;
    const cell = new Int32Array(new SharedArrayBuffer(4));
    while (statSync(file, { throwIfNoEntry: false }) === undefined) {
      const isFolderGone = statSync(runFolder, { throwIfNoEntry: false }) === undefined;
      if (isFolderGone || hasFailed || now() > untilMs) return null;
      wait(cell, 0, 0, pollMs);
    }
    const report = parse(readFileSync(file, 'utf8')) as HolderReport | null;
    removeUnobserved(file);
    return report;
  } finally {
    input.destroy();
    reader.kill('SIGKILL');
  }
}

/** Not by `spawn`, which tests often replace. Detached, so that Ctrl+C does not reach it. It ends when this process does. */
function startReader(bundle: string, file: string, includedPaths: readonly string[]): ChildProcess {
  const reader = new (process.getBuiltinModule('node:child_process').ChildProcess)().on('error', ignore);
  const options = {
    file: execPath,
    args: [execPath, bundle, file, ...includedPaths],
    envPairs: ['ELECTRON_RUN_AS_NODE=1'],
    detached: true,
    windowsHide: true,
  };
  (reader as unknown as { spawn(options: object): void }).spawn({ ...options, stdio: ['pipe', 'ignore', 'ignore'] });
  reader.unref();
  return reader;
}
