// Gives each message of a trace its name in the graph, and finds those that only carry or prepare the others.

import { transportCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { nameOrigins } from '../../model/kinds/nameOrigins.ts';
import type { EventIndex, MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { isRefusal } from '../../model/trace/refusals.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { unmatchedReasons } from '../../model/vocabulary.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { threadFile } from '../threadNames.ts';
import type { GraphDraft } from './graphDraft.ts';
import { nameOfUnanswered } from './servedRequests.ts';
import { findServiceMessages } from './serviceMessages.ts';
import { findToolMessages } from './toolMessages.ts';

/** Those of Node.js itself. */
export const internalTransports: ReadonlySet<number> = new Set([
  transportCode.ipcInternal,
  transportCode.atomics,
  transportCode.workerStdio,
]);
const ofCreators: ReadonlySet<number> = new Set([transportCode.ipc, transportCode.worker, transportCode.pipe, transportCode.messagePort]);
const switchingProtocols = 101;
/** Those of an empty line. */
const maxSignOfLifeBytes = 2;

const isHttp = (transport: number): boolean => transport === transportCode.http || transport === transportCode.http2;

/** The function returns the index of a name. The requests to one route have one name. O(messages). */
export function createNames(trace: Trace, draft: GraphDraft): (row: MessageIndex) => number {
  const { messages, strings } = trace;
  const [isBackground, upgrades] = [findBackground(trace), findUpgrades(trace)];
  const bodies = findFirstBodies(trace);
  const isOfTool = findToolMessages(trace);
  const { commands, isWithBroker } = findServiceMessages(trace);
  const known = new Map<number, number>();
  return (row) => {
    const [name, transport, status] = [messages.name[row], messages.transport[row], messages.status[row]];
    if (isOfLoader(trace, row) || isOfTool(row)) return draft.asideOf('loader');
    const unanswered = nameOfUnanswered(trace, row);
    if (unanswered !== '') return draft.nameOf(shortHttpName(unanswered), false);
    if (transport === transportCode.atomics && isUserSource(trace, trace.events.source[messages.send[row]] ?? 0))
      return draft.nameOf('Atomics.notify', false);
    if (internalTransports.has(transport) || (!hasOwnName(trace, row) && isBackground(row))) return draft.asideOf('background');
    if (bodies.has(row) || isOfWrapper(trace, row)) return draft.asideOf('background');
    if (!hasOwnName(trace, row) && commands.has(row)) {
      const isReply = messages.send[row] < 0;
      return draft.nameOf(`${commands.get(row)}${isReply ? ' reply' : ''}`, isReply, isWithBroker(row));
    }
    // The function that has tried to connect is no name of a message, because nothing was sent.
    if (!hasOwnName(trace, row) && isRefusal(trace, row)) return draft.nameOf('connect', false);
    if (isWithBroker(row) && (name === 0 || !commands.has(row))) return draft.asideOf('background');
    if (name === 0) return 0;
    // A handshake that does not arrive shows that a node is down.
    if (nameOrigins[messages.origin[row]] === 'handshake' && unmatchedReasons[messages.reason[row]] !== 'closed')
      return draft.asideOf('handshake');
    if (isHttp(transport) && (status === switchingProtocols || (status === 0 && upgrades.has(strings[name]))))
      return draft.asideOf('handshake');
    return entryOf(known, name, () => draft.nameOf(isHttp(transport) ? shortHttpName(strings[name]) : strings[name], status > 0));
  };
}

/** Without ids in the path. The answer stands for the status: `YES for POST /vote/:id`. */
function shortHttpName(name: string): string {
  const route = name.split('?')[0].replaceAll(/\/(?:\d+|[\da-f-]{8,})(?=\/|$)/gi, '/:id');
  return route.replace(/^2\d\d (?!for )(?=\S+ for )/, '');
}

/** In HTTP/2, a header and its body are two messages. The further parts of a stream are steps of their own. */
function findFirstBodies(trace: Trace): ReadonlySet<MessageIndex> {
  const { count, transport, route, send, receive } = trace.messages;
  const endOf = (event: EventIndex): number => (event < 0 ? -1 : threadOfEvent(trace, event));
  const bodies = new Set<MessageIndex>();
  /** By sender and receiver: the headers that no body has followed. */
  const open = new Map<string, number>();
  for (let row = 0; row < count; row++) {
    if (transport[row] !== transportCode.http2) continue;
    const link = `${endOf(send[row])} ${endOf(receive[row])}`;
    const headers = open.get(link) ?? 0;
    if (route[row] !== 0) open.set(link, headers + 1);
    else if (headers > 0 && !hasOwnName(trace, row)) {
      open.set(link, headers - 1);
      bodies.add(row);
    }
  }
  return bodies;
}

/** Whether it goes between a process in which a wrapper runs the user's file, and the tool that has started it. */
function isOfWrapper(trace: Trace, row: MessageIndex): boolean {
  if (!isWithCreator(trace, row)) return false;
  const [from, to] = [threadOfEvent(trace, trace.messages.send[row]), threadOfEvent(trace, trace.messages.receive[row])];
  const [child, creator] = trace.threads[from].creator === to ? [from, to] : [to, from];
  return trace.threads[child].node?.traits.entry !== undefined && threadFile(trace, creator) === null;
}

/** Whether it goes over a socket path between a tool without user code, such as tsx, and the process that it has started. */
function isOfLoader(trace: Trace, row: MessageIndex): boolean {
  const { send, receive, transport } = trace.messages;
  if (transport[row] !== transportCode.unix || send[row] < 0 || receive[row] < 0) return false;
  const [from, to] = [threadOfEvent(trace, send[row]), threadOfEvent(trace, receive[row])];
  const isToolOf = (tool: ThreadIndex, thread: ThreadIndex): boolean => {
    const { creator, threadId } = trace.threads[thread];
    const isParent = creator === tool || (threadId !== 0 && trace.threads[creator]?.creator === tool);
    return isParent && threadFile(trace, tool) === null && !threadsWithUserCode(trace).has(tool);
  };
  return isToolOf(to, from) || isToolOf(from, to);
}

const threadsWithUserCode = oncePerTrace(
  (trace: Trace) => new Set(trace.lanes.filter(({ source }) => isUserSource(trace, source)).map(({ thread }) => thread)),
);

/** The names of the requests whose only answer is a change of the protocol. */
function findUpgrades({ messages: { count, name, status }, strings }: Trace): ReadonlySet<string> {
  const [upgraded, answered] = [new Set<number>(), new Set<number>()];
  for (let row = 0; row < count; row++) if (status[row] > 0) (status[row] === switchingProtocols ? upgraded : answered).add(name[row]);
  const requestsOf = (responses: ReadonlySet<number>): readonly string[] => Array.from(responses, (each) => requestNameIn(strings[each]));
  const plain = new Set(upgraded.size === 0 ? [] : requestsOf(answered));
  return new Set(requestsOf(upgraded).filter((request) => !plain.has(request)));
}

/** Whether its content or its protocol gives it a name. */
export function hasOwnName({ messages }: Trace, row: MessageIndex): boolean {
  return messages.name[row] !== 0 && nameOrigins[messages.origin[row]] !== 'sender';
}

/** Whether it goes between a thread and its creator, on a channel that only these two have. */
export function isWithCreator(trace: Trace, row: MessageIndex): boolean {
  const { send, receive, transport } = trace.messages;
  if (send[row] < 0 || receive[row] < 0 || !ofCreators.has(transport[row])) return false;
  const [from, to] = [threadOfEvent(trace, send[row]), threadOfEvent(trace, receive[row])];
  return trace.threads[from].creator === to || trace.threads[to].creator === from;
}

/**
 * The function says whether a message without its own name is no step of the algorithm. That holds for a part of an HTTP body, output
 * into a pipe that nothing answers, and the few nameless ones on a link whose other messages have names. Of a node that sends named messages to its
 * peers, it also holds for its signs of life, and for what it exchanges with the program that has started it.
 * None of this holds on a link on which the user's code was seen to send such a message: a stack is not read for each of them.
 */
function findBackground(trace: Trace): (row: MessageIndex) => boolean {
  const { count, name, send, receive, transport, bytes } = trace.messages;
  const size = trace.threads.length + 1;
  const endOf = (event: EventIndex): number => (event < 0 ? 0 : threadOfEvent(trace, event) + 1);
  const linkOf = (row: MessageIndex, from: EventIndex, to: EventIndex): number => (transport[row] * size + endOf(from)) * size + endOf(to);
  const isTiny = (row: MessageIndex): boolean => bytes[row] >= 0 && bytes[row] <= maxSignOfLifeBytes;
  /** By transport, sender and receiver: its named messages, less the others. */
  const leads = new Map<number, number>();
  /** By sender: the transports of its named messages to peers, without those of requests. */
  const protocols = new Map<number, Set<number>>();
  // A program that names its nodes was written for this view, and has named the messages that matter.
  const isDeclared = (event: EventIndex): boolean => Boolean(trace.threads[endOf(event) - 1]?.node?.name);
  const usedOnPurpose = new Set<number>();
  for (let row = 0; row < count; row++) {
    const [link, isNamed] = [linkOf(row, send[row], receive[row]), hasOwnName(trace, row)];
    if (name[row] !== 0 && !isNamed && !isDeclared(send[row])) usedOnPurpose.add(link);
    leads.set(link, (leads.get(link) ?? 0) + (isNamed ? 1 : isTiny(row) ? 0 : -1));
    if (
      isNamed &&
      send[row] >= 0 &&
      receive[row] >= 0 &&
      !isWithCreator(trace, row) &&
      !isHttp(transport[row]) &&
      !internalTransports.has(transport[row])
    )
      entryOf(protocols, endOf(send[row]), () => new Set()).add(transport[row]);
  }
  return (row) => {
    const [from, to] = [endOf(send[row]), endOf(receive[row])];
    if (usedOnPurpose.has(linkOf(row, send[row], receive[row]))) return false;
    const isNameless = name[row] === 0 || isDeclared(send[row]);
    if (transport[row] === transportCode.http || (isNameless && leads.get(linkOf(row, send[row], receive[row]))! > 0)) return true;
    if (isTiny(row) && protocols.get(from)?.has(transport[row])) return true;
    if (isWithCreator(trace, row) && protocols.has(trace.threads[from - 1].creator === to - 1 ? from : to)) return true;
    return transport[row] === transportCode.pipe && !leads.has(linkOf(row, receive[row], send[row]));
  };
}
