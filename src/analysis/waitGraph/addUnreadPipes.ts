// Adds to the wait-for graph a parent that waits for the end of a child process, which can't write because the parent does not read.

import { transportCode } from '../../model/codes.ts';
import { filterRows } from '../../model/columns/selectRows.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { seenUntil } from '../traceEnd.ts';
import { awaitedEventOf } from './describeWaits.ts';
import { longWaitNs } from './overdue.ts';
import { threadStatesOf } from './threadStates.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

/** Node.js buffers up to this much of a stream that the program does not read. */
const maxBufferedBytes = 128 * 1024;

export function addUnreadPipes(trace: Trace, graph: WaitGraph): void {
  const { tasks, threads } = trace;
  const awaitsEnd = (node: WaitNode): boolean =>
    !threads[graph.threadOf(node)].isFinished && /^(?:exit|close)$/.test(awaitedEventOf(graph, node));
  const parents = Map.groupBy(threads.length < 2 ? [] : filterRows(graph.tasks, awaitsEnd), (node) => graph.threadOf(node));
  if (parents.size === 0) return;
  const unread = findUnreadOutput(trace);
  for (let task = 0; task < tasks.count; task++) {
    const thread = tasks.thread[task];
    if (!unread.has(thread) || !isStreamWrite(trace, task)) continue;
    // The write fails if only the parent is stopped.
    const blockedNs = (tasks.settledNs.at(task) || seenUntil(trace, thread)) - tasks.createdNs.at(task);
    const parent = parents.get(threads[thread].creator)?.at(-1);
    if (parent === undefined || blockedNs < longWaitNs || threadStatesOf(trace)[graph.threadOf(parent)].hasOwnWork) continue;
    const write = graph.add(thread, task, tasks.lastWait[task]);
    graph.needs.set(write, [parent]);
    graph.needs.set(parent, [write]);
  }
}

export function isStreamWrite(trace: Trace, task: TaskIndex): boolean {
  return resourceOf(trace, task) === 'stream write';
}

/** The threads that have written more to stdout or stderr than fits into the buffer of their parent, which has read only that much. */
function findUnreadOutput(trace: Trace): ReadonlySet<ThreadIndex> {
  const { messages, strings, threads } = trace;
  const bytes = new Map<string, number>();
  for (let message = 0; message < messages.count; message++) {
    if (messages.transport[message] !== transportCode.pipe) continue;
    const send = messages.send[message];
    const key = `${threadOfEvent(trace, send < 0 ? messages.receive[message] : send)} ${strings[messages.peer[message]]}`;
    bytes.set(key, (bytes.get(key) ?? 0) + messages.bytes[message]);
  }
  const isUnread = (thread: ThreadIndex, stream: string): boolean => {
    const { creator, pid } = threads[thread];
    return bytes.get(`${thread} ${stream}`)! > maxBufferedBytes && bytes.get(`${creator} ${stream} of process ${pid}`)! <= maxBufferedBytes;
  };
  return new Set([...threads.keys()].filter((thread) => isUnread(thread, 'stdout') || isUnread(thread, 'stderr')));
}
