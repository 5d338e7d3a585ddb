// Reads the standard output and error of a program that does not write to a terminal.

import type { ChildProcess } from 'node:child_process';

/** Processes that outlive the program can keep its pipes open. */
const drainMs = 500;

/** Resolves when the program has ended and its output has been read. */
export function captureOutput(child: ChildProcess, onOutput: (text: string) => void): Promise<void> {
  const streams = [child.stdout, child.stderr].map((stream) => stream?.setEncoding('utf8').on('data', onOutput));
  const close = (): void => {
    for (const stream of streams) stream?.destroy();
  };
  child.once('exit', () => setTimeout(() => setImmediate(close), drainMs).unref());
  return new Promise((done) => child.once('close', () => done()));
}
