// Finds the size of the heap at which V8 aborts the process.

import { getHeapStatistics } from 'node:v8';

/** Of the main thread. V8's own figure includes the young generation, which can be several times as large as a limit that was set. */
export function readHeapLimitBytes(): number {
  const limit = getHeapStatistics().heap_size_limit;
  const options = `${process.env.NODE_OPTIONS ?? ''} ${process.execArgv.join(' ')}`;
  const mebibytes = /.*--max[-_]old[-_]space[-_]size[= ](\d+)/s.exec(options)?.[1];
  return Math.min(limit, Number(mebibytes) * 2 ** 20 || limit);
}
