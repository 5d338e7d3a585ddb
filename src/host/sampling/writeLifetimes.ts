// Where nothing is sampled, writes until when each process was running. A killed process can't record that itself.

import { join } from 'node:path';
import { samplerPid, segmentFileName } from '../../model/contract/launch.ts';
import { SeriesLog } from './seriesLog.ts';

/** Writes the segment of the sampler, with one series without values for each pid. @throws the Node.js system error */
export function writeLifetimes(folder: string, runId: string, seenNs: ReadonlyMap<number, number>): void {
  const path = join(folder, segmentFileName({ pid: samplerPid, startNs: 0, threadId: 0, fileIndex: 0 }));
  const log = new SeriesLog(() => path, { runId, startNs: 0, everyMs: 0 }, Number.POSITIVE_INFINITY);
  for (const [pid, timeNs] of [...seenNs].sort(([, a], [, b]) => a - b)) {
    const id = log.define('running', pid, 0, '');
    log.commit(timeNs);
    log.end(id);
    log.commit(timeNs);
  }
  log.close({ passes: 0, costNs: 0, unsampledThreads: 0 });
}
