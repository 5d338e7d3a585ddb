// Decides when the client of a cluster starts: when the commands listen, or when the others seem to have finished their startup.

import { loadTrace } from '../traces/loadTrace.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** Only servers of Node.js on TCP ports and paths are seen to listen. The client waits this long for any other command. */
const quietMs = 5000;
/** A command can load modules forever, as in a new worker for each job. */
const maxWaitMs = 60_000;
/** Reading the run takes longer as it grows, and competes with the startup of the commands. So it takes at most this share of the time. */
const maxReadingShare = 0.1;

/** `folder`: that of the run. The result takes the positions of the commands that still run. */
export function createClientGate(folder: string): (running: readonly number[]) => boolean {
  const startMs = performance.now();
  let loadedMs = startMs;
  let loadCount = 0;
  let nextReadMs = startMs;
  return (running) => {
    const readFromMs = performance.now();
    if (running.length > 0 && readFromMs < nextReadMs) return false;
    const trace = valueOrNull(() => loadTrace(folder).trace);
    const listening = new Set(trace?.threads.flatMap(({ node }) => (node?.addresses.length ? node.start : [])));
    if (running.every((start) => listening.has(start))) return true;

    const nowMs = performance.now();
    nextReadMs = readFromMs + (nowMs - readFromMs) / maxReadingShare;
    const count = trace?.observations.filter(({ kind }) => kind === 'loading').length ?? 0;
    if (count > loadCount) loadedMs = nowMs;
    loadCount = Math.max(loadCount, count);
    return nowMs > Math.min(loadedMs + quietMs, startMs + maxWaitMs);
  };
}
