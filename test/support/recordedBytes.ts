// Reads all that a trace holds, for tests that look for what it must not hold.

import { readFileSync } from 'node:fs';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';

/** The file and its decompressed records, as Latin-1 text. */
export function recordedBytesOf(file: string): string {
  const records = readRecordedRun(file).threads.flatMap(({ frames }) => Array.from(frames, ({ payload }) => Buffer.from(payload)));
  return Buffer.concat([readFileSync(file), ...records]).toString('latin1');
}
