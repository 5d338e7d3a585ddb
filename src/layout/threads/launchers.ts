// Finds the threads that only start a server, such as those of npm and tsx.

import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { servedCodes } from '../../model/codes.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';

/** The threads that have received a request. O(spans). */
export const serversOf: (trace: Trace) => ReadonlySet<ThreadIndex> = oncePerTrace(({ spans }) => {
  const servers = new Set<ThreadIndex>();
  for (let span = 0; span < spans.count; span++) if (servedCodes.has(spans.kind[span])) servers.add(spans.thread[span]);
  return servers;
});

/** Of the threads without user code and activities: those that have started a server, and the workers of these and of the server. O(lanes + threads). */
export const launchersOf: (trace: Trace) => ReadonlySet<ThreadIndex> = oncePerTrace((trace) => {
  const { threads, lanes } = trace;
  const servers = serversOf(trace);
  if (servers.size === 0) return new Set();
  const active = new Set(
    lanes.filter(({ kind, source }) => kind === 'activity' || isUserSource(trace, source)).map(({ thread }) => thread),
  );
  const above = new Set<ThreadIndex>();
  for (const server of servers) for (let at = server; at >= 0 && !above.has(at); at = threads[at].creator) above.add(at);
  const isIdle = (thread: ThreadIndex): boolean =>
    !active.has(thread) && (above.has(thread) || (threads[thread].threadId !== 0 && above.has(threads[thread].creator)));
  return new Set([...threads.keys()].filter(isIdle));
});
