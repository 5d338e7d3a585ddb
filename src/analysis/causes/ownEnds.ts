// Finds the own code (see entries.ts) at the ends of a message that a file of `skipFiles` has sent or received.
//
//   client   await api.add() → send                                     receive → the await resumes
//   server                     receive → dispatch → add() returns → send
//
// The first send has its line from the stack. The other three ends have only skipped code on theirs. A receive then gets the first entry
// that it has caused, and a reply the handler that has caused it. Each function returns 0 if the trace shows no such code.

import { eventCode, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { EventIndex, SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { taskCodesOf, waitReasons } from '../../model/vocabulary.ts';
import { descendsFrom, findAncestor } from '../ancestors.ts';
import { arrivalsIn } from '../blocks/arrivals.ts';
import { actorOf, type Point, pointOfEvent, threadOfSlice } from '../blocks/blocks.ts';
import { detailOf } from '../coverage.ts';
import { graphOf } from '../nodes/graphOf.ts';
import { internalTransports } from '../nodes/nameMessages.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Entry, entriesFrom, isAtOrBefore, isOwnSource, lastEntryBy } from './entries.ts';
import { decidingHop } from './hops.ts';
import { callerOfSharedSend } from './sharedSenders.ts';

const maxHops = 64;
const maxEntries = 64;
const callbackCodes = taskCodesOf('callback');

const skippedSitesOf = oncePerTrace(({ sources }) => sources.facts.filter(({ isSkipped }) => isSkipped));

/** An end is −1 if it is unknown. */
interface Arrow {
  readonly send: EventIndex;
  readonly receive: EventIndex;
  /** Whether an annotation or its protocol says so. */
  readonly isReply: boolean;
}

/** By event: the messages of the graph of nodes, and those that only carry declared ones. One read can bring several. */
const endsOf = oncePerTrace((trace) => {
  const { messages, points, names } = graphOf(trace);
  const arrows: Arrow[] = [];
  for (let message = 0; message < messages.count; message++) {
    const { aside, isReply } = names[messages.name[message]];
    const send = points.event[messages.send[message]] ?? -1;
    const receive = points.event[messages.receive[message]] ?? -1;
    if (aside === undefined) arrows.push({ send, receive, isReply });
  }
  const inGraph = new Set(messages.row);
  const { count, transport, send, receive, status } = trace.messages;
  for (let row = 0; row < count; row++) {
    if (inGraph.has(row) || internalTransports.has(transport[row])) continue;
    arrows.push({ send: send[row], receive: receive[row], isReply: status[row] > 0 });
  }
  return { sends: Map.groupBy(arrows, (arrow) => arrow.send), receives: Map.groupBy(arrows, (arrow) => arrow.receive) };
});

/** By block, in order. */
const declaredReceivesOf = oncePerTrace((trace) => {
  const annotations = trace.threads.flatMap(({ node }) => node?.annotations ?? []);
  const receives = annotations.filter(({ step }) => step === 'receive').map(({ event }) => event);
  return Map.groupBy(receives, (event) => pointOfEvent(trace, event)?.block);
});

/** The source of an event, or the own code that stands for it. */
export function ownSourceOf(trace: Trace, event: EventIndex): SourceIndex {
  const recorded = callerOfSharedSend(trace, event) || (trace.events.source[event] ?? 0);
  if (event < 0 || skippedSitesOf(trace).length === 0 || isOwnSource(trace, recorded)) return recorded;
  return findOwnEnd(trace, event) || recorded;
}

function findOwnEnd(trace: Trace, event: EventIndex): SourceIndex {
  const point = pointOfEvent(trace, event);
  if (point === null) return 0;
  if (detailOf(trace, threadOfEvent(trace, event), point.atNs) !== 'full') return 0;
  const { sends, receives } = endsOf(trace);
  if (receives.has(event)) return findReceiver(trace, event, point);
  if (!sends.has(event)) return 0;
  const replier = isReply(trace, event, point) ? findReplier(trace, event, point) : 0;
  return replier || findWaitingCaller(trace, event, point);
}

/** HTTP or the last annotation says so. Any other message is a reply if it goes back to the thread whose message has caused it. */
function isReply(trace: Trace, send: EventIndex, point: Point): boolean {
  const { sends, receives } = endsOf(trace);
  const [message] = sends.get(send)!;
  if (message.isReply) return true;
  const annotations = trace.threads[threadOfEvent(trace, send)].node?.annotations ?? [];
  const declared = annotations.findLast(({ step, event }) => event <= send && (step === 'send' || step === 'reply'));
  if (declared !== undefined) return declared.step === 'reply';
  const receive = receiveBehind(trace, point, send);
  if (receive < 0 || message.receive < 0) return false;
  const requests = receives.get(receive) ?? [];
  if (requests.length !== 1 || requests[0].send < 0) return false;
  return threadOfEvent(trace, requests[0].send) === threadOfEvent(trace, message.receive);
}

function findReceiver(trace: Trace, receive: EventIndex, point: Point): SourceIndex {
  const arrived = endsOf(trace).receives.get(receive)!;
  if (arrived.length > 1) return findCommonHandler(trace, receive, point);
  const entry = entriesFrom(trace, point, maxEntries).find((each) => receiveBehind(trace, each, receive) === receive);
  const handler = entry?.source ?? findCommonHandler(trace, receive, point);
  if (handler !== 0) return handler;
  return arrived[0].isReply ? findWaitingCaller(trace, receive, point) : 0;
}

/** For messages that arrive together, such as the items of a stream: the only own code that they have run, if it ran for each of them. */
function findCommonHandler(trace: Trace, receive: EventIndex, { block }: Point): SourceIndex {
  const isDeclared = trace.events.kind[receive] === eventCode.mark;
  const together = isDeclared ? (declaredReceivesOf(trace).get(block) ?? [receive]) : [receive];
  const messageCount = isDeclared ? together.length : endsOf(trace).receives.get(receive)!.length;
  const entries = entriesFrom(trace, { block, atNs: trace.events.timeNs.at(together[0]) }, maxEntries);
  const caused = entries.filter((entry) => together.includes(receiveBehind(trace, entry, receive)));
  if (caused.length < messageCount) return 0;
  return caused.every(({ source }) => source === caused[0].source) ? caused[0].source : 0;
}

function receiveBehind(trace: Trace, point: Point, like: EventIndex): EventIndex {
  for (const cause of causesInTurn(trace, point)) {
    const receive = lastReceiveIn(trace, cause, like);
    if (receive >= 0) return receive;
  }
  return -1;
}

/** The last one in the block up to the point; −1 if there is none. It is a declared one if the event `like` is an annotation. */
function lastReceiveIn(trace: Trace, { block, atNs }: Point, like: EventIndex): EventIndex {
  const { events } = trace;
  if (events.kind[like] !== eventCode.mark) return arrivalsIn(trace, block, atNs + 1).at(-1) ?? -1;
  const declared = declaredReceivesOf(trace).get(block) ?? [];
  return declared[countBefore(declared.length, (at) => events.timeNs.at(declared[at]) <= atNs) - 1] ?? -1;
}

/** A point and those that have led to it, back to the callback of the event loop in which that began. */
function* causesInTurn(trace: Trace, start: Point): Generator<Point, void> {
  let point = start;
  for (let hops = 0; hops < maxHops; hops++) {
    yield point;
    const kind = trace.tasks.kind[trace.slices.task[point.block]];
    if (callbackCodes.has(kind) && kind !== taskCode.immediate) return;
    const hop = decidingHop(trace, point);
    if (hop === undefined || threadOfSlice(trace, hop.block) !== threadOfSlice(trace, start.block)) return;
    point = hop;
  }
}

function findReplier(trace: Trace, send: EventIndex, point: Point): SourceIndex {
  for (const cause of causesInTurn(trace, point)) {
    const entry = lastEntryBy(trace, cause);
    const received = pointOfEvent(trace, lastReceiveIn(trace, cause, send));
    const hasRun = entry?.block === cause.block && (received === null || isAtOrBefore(received, entry));
    if (hasRun) return sourceOfResult(trace, entry, point.atNs);
    if (received !== null) break;
  }
  return 0;
}

/** The handler that has returned, or its `yield`. */
function sourceOfResult(trace: Trace, { task, source }: Entry, atNs: Nanoseconds): SourceIndex {
  if (task < 0) return source;
  if (trace.tasks.settledNs.at(task) <= atNs) return trace.tasks.source[task];
  const wait = waitAt(trace, task, atNs);
  return waitReasons[trace.waits.reason[wait]] === 'yield' ? trace.waits.source[wait] : 0;
}

/**
 * For a send that was put off, or a reply that skipped code keeps: the `await` of the code that has started that work, and whose wait the
 * same work ends. If other own code has run since, the message may belong there.
 */
function findWaitingCaller(trace: Trace, event: EventIndex, point: Point): SourceIndex {
  const { tasks, waits, events } = trace;
  const waitOfCreator = (task: TaskIndex): WaitIndex => waitAt(trace, tasks.parent[task], point.atNs);
  const work = findAncestor(trace, events.task[event], (task) => isOwnSource(trace, waits.source[waitOfCreator(task)] ?? 0));
  if (work < 0) return 0;
  const lastEntry = lastEntryBy(trace, point);
  if (lastEntry !== undefined && lastEntry.atNs > tasks.createdNs.at(work)) return 0;
  const wait = waitOfCreator(work);
  return waits.awaited[wait] === work || isEndedBy(trace, wait, work) ? waits.source[wait] : 0;
}

function isEndedBy(trace: Trace, wait: WaitIndex, work: TaskIndex): boolean {
  const waker = trace.waits.wokenBy[wait];
  return waker >= 0 && descendsFrom(trace, actorOf(trace, waker), work);
}

/** −1 if the task did not wait then. */
function waitAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): WaitIndex {
  if (task < 0) return -1;
  const own = waitsOf(trace, task);
  const wait = own[countBefore(own.length, (at) => trace.waits.startNs.at(own[at]) <= atNs) - 1];
  return wait === undefined || trace.waits.endNs.at(wait) <= atNs ? -1 : wait;
}
