// Logs what a thread does beyond the reach of its copy or its simulation.

import { join } from 'node:path';
import { type Limit, limitsFileName } from '../model/schedule/limits.ts';
import type { Internals } from './internals.ts';
import { openSharedLog } from './sharedLog.ts';

export type LogLimit = (...limit: Limit) => void;

/** Call it before the functions for files are replaced. */
export function openLimitLog(internals: Internals, folder: string): LogLimit {
  const log = openSharedLog<Limit>(internals, join(folder, limitsFileName));
  return (...limit) => log(limit);
}
