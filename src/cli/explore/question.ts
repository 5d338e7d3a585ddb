// Reads the answer to a question, which a user at a terminal or the editor gives on the standard input.

import { Socket } from 'node:net';
import { createInterface } from 'node:readline';

/** Resolves to whether the next line is "y" or "yes". The end of the input and the signal both mean no. */
export function readsYes(signal: AbortSignal): Promise<boolean> {
  if (process.stdin.readableEnded) return Promise.resolve(false);
  const lines = createInterface({ input: process.stdin, signal });
  // A pipe that has been read keeps the process alive even when it is paused, and the editor leaves it open for further questions.
  if (process.stdin instanceof Socket) {
    process.stdin.ref();
    lines.once('close', () => process.stdin.unref());
  }
  return new Promise((resolve) => {
    lines.once('close', () => resolve(false));
    lines.once('line', (line) => {
      resolve(/^y(es)?$/i.test(line.trim()));
      lines.close();
    });
  });
}
