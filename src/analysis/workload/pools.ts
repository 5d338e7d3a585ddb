// Finds the pools of a run: threads or processes of one file, to which their creator sends work.

import { transportCode } from '../../model/codes.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { EventIndex, MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasTests, opensInMessages } from '../nodes/aboutMessages.ts';
import { findToolMessages } from '../nodes/toolMessages.ts';
import { oncePerMatching } from '../oncePerTrace.ts';
import { familyKey, livesOf } from '../threadNames.ts';

/** The range is from the first message that a worker has received to the last one that any has sent or received. */
export interface Pool extends TimeRange {
  /** Also those that got no work. */
  readonly workers: readonly ThreadIndex[];
}

interface Exchange {
  firstJobNs: number;
  lastNs: number;
}

/** The workers of test runners and loaders, and nodes that talk to each other, are no pools. O(messages). */
export const poolsOf: (trace: Trace) => readonly Pool[] = oncePerMatching((trace) => {
  if (trace.threads.length < 3 || hasTests(trace) || opensInMessages(trace)) return [];
  const exchanges = exchangesWithCreators(trace);
  const created = [...trace.threads.keys()].filter((thread) => trace.threads[thread].creator >= 0);
  const families = Map.groupBy(created, (thread) => `${trace.threads[thread].creator} ${familyKey(trace, thread)}`);
  return [...families.values()].flatMap((workers) => {
    const used = workers.flatMap((worker) => exchanges.get(worker) ?? []);
    const areRestarts = new Set(workers.map((worker) => livesOf(trace)[worker].first)).size < 2;
    if (used.length === 0 || areRestarts) return [];
    const fromNs = used.reduce((first, { firstJobNs }) => Math.min(first, firstJobNs), Number.POSITIVE_INFINITY);
    const toNs = used.reduce((last, { lastNs }) => Math.max(last, lastNs), 0);
    return toNs > fromNs ? [{ workers, fromNs, toNs }] : [];
  });
});

/** A message between a thread and its creator. */
export interface PoolMessage {
  readonly row: MessageIndex;
  readonly worker: ThreadIndex;
  /** Whether it goes to the worker. */
  readonly isJob: boolean;
  readonly send: EventIndex;
  readonly receive: EventIndex;
}

/** O(messages). */
export const poolMessagesOf: (trace: Trace) => readonly PoolMessage[] = oncePerMatching((trace) => {
  const { messages, threads } = trace;
  const isOfTool = findToolMessages(trace);
  const found: PoolMessage[] = [];
  for (let row = 0; row < messages.count; row++) {
    const send = messages.send[row];
    const receive = messages.receive[row];
    if (send < 0 || receive < 0 || messages.transport[row] === transportCode.workerStdio || isOfTool(row)) continue;
    const from = threadOfEvent(trace, send);
    const to = threadOfEvent(trace, receive);
    const isJob = threads[to].creator === from;
    if (isJob || threads[from].creator === to) found.push({ row, worker: isJob ? to : from, isJob, send, receive });
  }
  return found;
});

/** By the threads that have received a message from their creator. */
function exchangesWithCreators(trace: Trace): ReadonlyMap<ThreadIndex, Exchange> {
  const exchanges = new Map<ThreadIndex, Exchange>();
  for (const { worker, isJob, send, receive } of poolMessagesOf(trace)) {
    const atNs = trace.events.timeNs.at(isJob ? receive : send);
    const exchange = exchanges.get(worker) ?? { firstJobNs: Number.POSITIVE_INFINITY, lastNs: 0 };
    if (isJob) exchange.firstJobNs = Math.min(exchange.firstJobNs, atNs);
    exchange.lastNs = Math.max(exchange.lastNs, atNs);
    exchanges.set(worker, exchange);
  }
  return new Map([...exchanges].filter(([, { firstJobNs }]) => Number.isFinite(firstJobNs)));
}
