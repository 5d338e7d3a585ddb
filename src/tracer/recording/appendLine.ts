// Appends a line to a file in the run's folder, for the launcher. It is written at once, because the program can block or be killed.

import { constants } from 'node:fs';
import { closeSync, openSync, writeSync } from '../base/originalFs.ts';

const flags = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NOFOLLOW;

/** @throws the Node.js system error */
export function appendLine(path: string, line: string): void {
  const descriptor = openSync(path, flags, 0o600);
  try {
    writeSync(descriptor, `${line}\n`);
  } finally {
    closeSync(descriptor);
  }
}
