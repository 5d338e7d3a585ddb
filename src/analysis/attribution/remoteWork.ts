// Lists all that is done for each request or test, on any thread: the user's tasks, commands and outgoing calls, and messages.

import { transportCode } from '../../model/codes.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import type { MessageIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Owner, ownerOf } from './owners.ts';
import { remoteOwnerAt } from './remoteOwners.ts';
import { groupStarts, type StartedSpan } from './startedSpans.ts';

/** The request or test for which a task was created, on any thread. */
export function remoteOwnerOf(trace: Trace, task: TaskIndex): Owner | null {
  const owner = ownerOf(trace, task);
  return owner?.basis === 'recorded' || task < 0 ? owner : (remoteOwnerAt(trace, task, trace.tasks.createdNs.at(task)) ?? owner);
}

export function ownerOfStart(trace: Trace, { task, owner, isDoubted }: StartedSpan): Owner | null {
  return owner ?? (isDoubted ? null : remoteOwnerOf(trace, task));
}

/** The owner of the code that has sent it. Null for HTTP, whose messages belong to the requests and calls of `httpExchanges.ts`. */
export function ownerOfMessage(trace: Trace, message: MessageIndex): Owner | null {
  const { messages, events } = trace;
  const send = messages.send[message];
  return send < 0 || messages.transport[message] === transportCode.http
    ? null
    : remoteOwnerAt(trace, events.task[send], events.timeNs.at(send));
}

interface WorkByOwner {
  /** Those that have run. A caller precedes its calls. */
  tasks(owner: SpanIndex): Iterable<TaskIndex>;
  messages(owner: SpanIndex): Iterable<MessageIndex>;
  readonly spans: ReadonlyMap<SpanIndex, readonly StartedSpan[]>;
}

/** O(tasks + messages + spans). */
export const workByOwner: (trace: Trace) => WorkByOwner = oncePerTrace((trace) => {
  const { tasks, messages, spans, sources } = trace;
  const isUser = Array.from({ length: sources.count }, (_, source) => isUserSource(trace, source));
  const isListed = (task: TaskIndex): boolean => tasks.lastSlice[task] >= 0 && isUser[tasks.source[task]];
  return {
    tasks: sortIntoBuckets(tasks.count, spans.count, (task) => (isListed(task) ? (remoteOwnerOf(trace, task)?.span ?? -1) : -1)),
    messages: sortIntoBuckets(messages.count, spans.count, (message) => ownerOfMessage(trace, message)?.span ?? -1),
    spans: groupStarts(trace, (start) => ownerOfStart(trace, start)),
  };
});
