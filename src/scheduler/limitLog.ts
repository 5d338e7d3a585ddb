// Logs what a thread does beyond the reach of its copy or its simulation.

import { constants } from 'node:fs';
import { join } from 'node:path';
import { type Limit, limitsFileName } from '../model/schedule/limits.ts';
import type { Method } from '../tracer/base/patch.ts';
import type { Internals } from './internals.ts';

/** Writes at once, so that a killed process loses nothing, and logs each limit only once. */
export type LogLimit = (...limit: Limit) => void;

// Captured at startup, because the program may replace it.
const { stringify } = JSON;

/** Call it before the functions for files are replaced. */
export function openLimitLog({ binding }: Internals, folder: string): LogLimit {
  const files = binding('fs');
  const writeFile = (files.writeFileUtf8 as Method).bind(files);
  const logged = new Set<string>();
  return (...limit) => {
    const line = `${stringify(limit)}\n`;
    if (logged.has(line)) return;
    try {
      writeFile(join(folder, limitsFileName), line, constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND, 0o600);
      logged.add(line);
    } catch {
      // The process has outlived its run, or has no free descriptor. Neither may fail the call of the program.
    }
  };
}
