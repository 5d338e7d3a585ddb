// Finds the starts of a program that a watcher has replaced, whose code may no longer exist.
//
//   npm run dev ─ node --watch ─┬─ server.js ── worker      an earlier start, with its worker
//                               └─ server.js                the latest start, after the user has saved a file

import { hasTests } from '../../analysis/nodes/aboutMessages.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { familyName } from '../../analysis/threadNames.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserSource } from '../../model/userCode.ts';

/** In the command of a process. Other supervisors restart the same code after a crash, which must stay in sight. */
const watcher = /(?:^| )(?:--watch(?:-path)?|watch)(?:[ =]|$)|\bnodemon\b/;

/** With the threads that they have started. O(lanes + threads log threads). */
export const earlierStartsOf: (trace: Trace) => ReadonlySet<ThreadIndex> = oncePerTrace((trace) => {
  const { threads } = trace;
  if (threads.length < 2 || trace.header.merged !== undefined || !isWatched(trace) || hasTests(trace)) return new Set();

  const inOrder = [...threads.keys()].sort((a, b) => threads[a].startNs - threads[b].startNs);
  const earlier = new Set<ThreadIndex>();
  for (const starts of Map.groupBy(inOrder.filter(createStartCheck(trace)), (thread) => commandOf(trace, thread)).values()) {
    const latest = starts.at(-1)!;
    for (const thread of starts.slice(0, -1)) if (isReplacedBy(trace, thread, latest)) earlier.add(thread);
  }

  for (const thread of inOrder) if (earlier.has(threads[thread].creator)) earlier.add(thread);
  return earlier;
});

/** A copy that has got another value in an environment variable runs beside the latest one, even if it is idle. */
function isReplacedBy(trace: Trace, thread: ThreadIndex, latest: ThreadIndex): boolean {
  const [own = {}, ofLatest = {}] = [thread, latest].map((each) => trace.threads[each].node?.traits);
  const differs = (key: string): boolean => key.startsWith('variable') && key in ofLatest && own[key] !== ofLatest[key];
  return !Object.keys(own).some(differs) && lastEventTime(trace, thread) <= trace.threads[latest].startNs;
}

/** The end of a process that its watcher has killed is not recorded. */
function lastEventTime({ threads, events }: Trace, thread: ThreadIndex): Nanoseconds {
  const last = threads[thread].eventRanges.at(-1);
  return last === undefined ? threads[thread].startNs : events.timeNs.at(last.end - 1);
}

function isWatched(trace: Trace): boolean {
  const processNames = trace.lanes.filter(({ kind }) => kind === 'process').map(({ name }) => name);
  const commands = trace.threads.map((_, thread) => commandOf(trace, thread));
  return [trace.header.command.join(' '), ...processNames, ...commands].some((command) => watcher.test(command));
}

/** A process that the user's code has started is a job, and a command of a cluster is a node. */
function createStartCheck(trace: Trace): (thread: ThreadIndex) => boolean {
  const withUserCode = new Set(trace.lanes.filter(({ source }) => isUserSource(trace, source)).map(({ thread }) => thread));
  return (thread) => {
    const { threadId, creator, node } = trace.threads[thread];
    const isNode = (node?.start ?? -1) >= 0;
    return threadId === 0 && !isNode && !withUserCode.has(creator);
  };
}

function commandOf(trace: Trace, thread: ThreadIndex): string {
  const traits = Object.entries(trace.threads[thread].node?.traits ?? {});
  const args = traits.filter(([key]) => key.startsWith('argument')).map(([, value]) => value);
  return [familyName(trace, thread), ...args].join(' ');
}
