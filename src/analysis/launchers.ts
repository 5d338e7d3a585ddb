// Finds the threads that only start the user's program, such as those of npm, npx and tsx.

import { servedCodes, spanCode } from '../model/codes.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isUserSource } from '../model/userCode.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** The threads that have received a request. O(spans). */
export const serversOf: (trace: Trace) => ReadonlySet<ThreadIndex> = oncePerTrace(({ spans }) => {
  const servers = new Set<ThreadIndex>();
  for (let span = 0; span < spans.count; span++) if (servedCodes.has(spans.kind[span])) servers.add(spans.thread[span]);
  return servers;
});

/** The threads without user code and activities above a server, and the tools above any other program. O(lanes + spans + threads). */
export const launchersOf: (trace: Trace) => ReadonlySet<ThreadIndex> = oncePerTrace((trace) => {
  const { threads, lanes } = trace;
  if (threads.length < 2) return new Set();
  const activeLanes = lanes.filter(({ kind, source }) => kind === 'activity' || isUserSource(trace, source));
  const active = new Set(activeLanes.map(({ thread }) => thread));
  const ofServers = startersOf(trace, serversOf(trace)).filter((thread) => !active.has(thread));
  return new Set([...ofServers, ...toolsAboveUserCode(trace)]);
});

/** Processes that have loaded only packages, with their workers. A test runner is more than a launcher. */
function toolsAboveUserCode(trace: Trace): readonly ThreadIndex[] {
  const { threads } = trace;
  const isTool = (thread: ThreadIndex): boolean => threads[thread].hasOnlyPackages === true && !serversOf(trace).has(thread);
  if (!isTool(0) || hasTests(trace)) return [];
  const programs = [...threads.keys()].filter((thread) => threads[thread].threadId === 0 && threads[thread].hasInstrumentedFile);
  const isInTool = (thread: ThreadIndex): boolean => threads[thread].threadId === 0 || isTool(threads[thread].creator);
  return startersOf(trace, programs).filter((thread) => isTool(thread) && isInTool(thread));
}

function hasTests({ spans }: Trace): boolean {
  for (let span = 0; span < spans.count; span++) if (spans.kind[span] === spanCode.test) return true;
  return false;
}

/** The given threads, those that have started them, and the workers of both. */
function startersOf({ threads }: Trace, started: Iterable<ThreadIndex>): readonly ThreadIndex[] {
  const above = new Set<ThreadIndex>();
  for (const thread of started) for (let at = thread; at >= 0 && !above.has(at); at = threads[at].creator) above.add(at);
  const isWorkerOfOne = (thread: ThreadIndex): boolean => threads[thread].threadId !== 0 && above.has(threads[thread].creator);
  return [...threads.keys()].filter((thread) => above.has(thread) || isWorkerOfOne(thread));
}
