// Reduces the waterfall of an activity to its flow: the activities, commands and sends, without the calls between them.

import { coroutineCodes, spanCode } from '../../model/codes.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { causeOfActivity } from '../attribution/caused.ts';
import { commandOfSpan } from '../attribution/commandFacts.ts';
import { causesOfActivity } from '../attribution/handoffs.ts';
import { activityWithin, tasksWithin } from '../attribution/operationWork.ts';
import { remoteOwnerAt } from '../attribution/remoteOwners.ts';
import { ownerOfStart } from '../attribution/remoteWork.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import type { Branch } from '../attribution/waterfall.ts';
import { waterfallOf } from '../attribution/waterfall.ts';
import { callerOf } from '../calls/outgoingCalls.ts';
import { lineOfCommand } from '../databases/describeCommands.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { printedOutputOf } from '../steps/printedOutput.ts';
import { flowsOf } from './flows.ts';

export interface FlowPart extends Branch {
  readonly item: Exclude<Branch['item'], { kind: 'task' }>;
  /** Null for the first. */
  readonly parent: FlowPart | null;
}

/** A batch can have thousands. */
const maxSendsBefore = 5;

/** In preorder. O(its work). */
export function partsOfFlow(trace: Trace, span: SpanIndex): readonly FlowPart[] {
  const parts: FlowPart[] = [];
  /** By depth in the waterfall: the nearest part on the path to the current branch. */
  const path: FlowPart[] = [];
  for (const { item, depth, ...rest } of waterfallOf(trace, span).work) {
    const parent = path[depth - 1] ?? null;
    if (item.kind === 'task') {
      path[depth] = parent;
      continue;
    }
    path[depth] = { ...rest, item, parent, depth: parent === null ? 0 : parent.depth + 1 };
    parts.push(path[depth]);
  }
  return parts;
}

/** The known sends of a job or a handler that starts a flow. No activity has them, so they are shown with this one. */
export function sendsBefore(trace: Trace, first: SpanIndex): readonly Send[] {
  const causes = causeOfActivity(trace, first) < 0 ? causesOfActivity(trace, first) : [];
  return causes.flatMap(({ send }) => send ?? []).slice(0, maxSendsBefore);
}

/** The lines that the code of an activity has printed, in their order. That includes its workers and child processes. */
export function outputOfActivity(trace: Trace, span: SpanIndex): readonly string[] {
  return (outputByOwner(trace).get(span) ?? []).flatMap(({ text }) => text.split('\n'));
}

const outputByOwner = oncePerTrace((trace) =>
  Map.groupBy(printedOutputOf(trace), ({ task, thread, atNs }) => {
    const span = remoteOwnerAt(trace, task, atNs)?.span ?? -1;
    // What a client prints about a message of the activity is the client's own output.
    return span >= 0 && isWithinProcess(trace, thread, trace.spans.thread[span]) ? activityWithin(trace, span, task, atNs) : -1;
  }),
);

/** Whether a thread belongs to the process of another one, or to one that this process has started. */
function isWithinProcess({ threads }: Trace, thread: ThreadIndex, other: ThreadIndex): boolean {
  let main = other;
  while (threads[main].threadId !== 0 && threads[main].creator >= 0) main = threads[main].creator;
  let ancestor = thread;
  while (ancestor >= 0 && ancestor !== main) ancestor = threads[ancestor].creator;
  return ancestor === main;
}

/** The user's function that has taken an item with `await` or `for await`, if the library calls no handler; otherwise −1. */
export function takerOf(trace: Trace, span: SpanIndex): TaskIndex {
  const received = causesOfActivity(trace, span)[0]?.received;
  if (received === undefined || received.handler !== '') return -1;
  return coroutineCodes.has(trace.tasks.kind[received.task]) && isUserCall(trace, received.task) ? received.task : -1;
}

/** The line that has sent a command or an outgoing call. For other activities: their first function, or else the source of their span. */
export function placeOfActivity(trace: Trace, span: SpanIndex): SourceLocation | null {
  const { spans, tasks } = trace;
  if (spans.kind[span] === spanCode.outgoing) return callerOf(trace, span).location;
  const command = commandOfSpan(trace).get(span);
  if (command !== undefined) return lineOfCommand(trace, command);
  const handler = causesOfActivity(trace, span)[0]?.received.source || tasks.source[takerOf(trace, span)];
  const first = tasksWithin(trace, span).find((task) => isUserCall(trace, task));
  return sourceLocation(trace, handler || (first === undefined ? spans.source[span] : tasks.source[first]));
}

/** The flows that have an activity which `isWanted` accepts, in the order of `flowsOf`. O(activities + links). */
export function flowsWith(trace: Trace, isWanted: (span: SpanIndex) => boolean): readonly SpanIndex[] {
  const { count, lane } = trace.spans;
  const wanted = Array.from({ length: count }, (_, span) => span).filter((span) => lane[span] >= 0 && isWanted(span));
  // The loop also visits what it adds.
  const found = new Set(wanted);
  for (const span of found) {
    const start = startsOf(trace).get(span);
    const owners = start ? [ownerOfStart(trace, start)] : causesOfActivity(trace, span).map(({ owner }) => owner);
    for (const above of [causeOfActivity(trace, span), ...owners.map((owner) => owner?.span ?? -1), ...(start?.sharedWith ?? [])])
      if (above >= 0) found.add(above);
  }
  return flowsOf(trace).filter((span) => found.has(span));
}
