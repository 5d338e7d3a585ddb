// Finds the messages that a survey has seen, if the candidates with certain names are the nodes.

import { entryOf } from '../../model/entryOf.ts';
import type { Candidate, Visit } from '../../model/trace/survey.ts';

export interface Message {
  readonly from: Candidate;
  readonly to: Candidate;
  readonly visit: Visit;
  /** Whether a timer or a queue lies between its ends. */
  readonly isLater: boolean;
  /** Whether the sender is known to have written its content. */
  readonly isOwn: boolean;
  /** Whether the sender has got its content from a candidate of another kind that is not its creator. */
  readonly isPassedOn: boolean;
  /** The visit with which the sender has begun this work, and the site of its call. Undefined if it has only left the content somewhere. */
  readonly call?: Pick<Path, 'entry' | 'callSite'>;
}

export interface Traffic {
  readonly messages: readonly Message[];
  /** The nodes that a connection or a datagram has reached first, with its port. */
  readonly ports: ReadonlyMap<Candidate, number>;
  /** The number of different functions that nodes and their parts have run after their creation. */
  readonly functions: number;
}

/** What a visit passes on to those that it causes. */
interface Path {
  /** The last node on it. */
  readonly node: Candidate | undefined;
  readonly isLater: boolean;
  readonly port: number;
  /** The visit at which it has entered that node, and the site at which it has last left the node's own code. */
  readonly entry: Visit | undefined;
  readonly callSite: number;
}

const start: Path = { node: undefined, isLater: false, port: 0, entry: undefined, callSite: 0 };

/** `visits`: each comes after its cause and its origin. O(visits × depth of parts). */
export function findTraffic(visits: readonly Visit[], names: readonly string[]): Traffic {
  const [messages, ports, sites] = [[] as Message[], new Map<Candidate, number>(), new Set<number>()];
  const paths = new Map<Visit | undefined, Path>();
  const isNew = createArrivalTest();
  for (const visit of visits) {
    const [to, before] = [nodeOf(visit.candidate, names), paths.get(visit.cause) ?? start];
    const author = paths.get(visit.origin)?.node;
    // A web framework can await before it calls the handler of a request.
    const isSameRequest = !visit.isLater || visit.packageFolder !== '';
    const [isLater, port] = [before.isLater || visit.isLater, visit.port || (isSameRequest ? before.port : 0)];
    const call = { entry: before.entry, callSite: visit.cause?.candidate === before.node ? visit.callSite : before.callSite };
    const path =
      to === undefined
        ? { ...call, node: author ?? before.node, isLater: isLater || (author ?? before.node) !== before.node, port }
        : {
            ...call,
            ...(before.node !== to && { entry: visit }),
            node: to,
            isLater: visit.isLater || (before.node === to && before.isLater),
            port: 0,
          };
    if (path.node !== undefined || port !== 0) paths.set(visit, path);
    if (to === undefined || (visit.isBirth && to === visit.candidate)) continue;
    sites.add(visit.site);
    if (port !== 0) ports.set(to, port);
    const isFirst = isNew(visit.origin ?? visit.cause, to);
    if (before.node !== undefined && before.node !== to)
      messages.push({
        from: before.node,
        to,
        visit,
        call,
        isLater,
        isOwn: author === before.node,
        isPassedOn: isPassedOn(visit, before.node, names),
      });
    else if (author !== undefined && author !== to && isFirst)
      messages.push({ from: author, to, visit, isLater: true, isOwn: true, isPassedOn: false });
  }
  return { messages, ports, functions: sites.size };
}

function isPassedOn({ origin, cause }: Visit, sender: Candidate, names: readonly string[]): boolean {
  const writer = nodeOf(origin?.candidate, names) ?? origin?.candidate;
  return writer !== undefined && writer !== sender.creator && writer.name !== sender.name && origin!.candidate !== cause?.candidate;
}

export function nodeOf(candidate: Candidate | undefined, names: readonly string[]): Candidate | undefined {
  let at = candidate;
  while (at !== undefined && !names.includes(at.name)) at = at.owner;
  return at;
}

/** A node that passes a message on to its own functions does not receive it again. */
function createArrivalTest(): (origin: Visit | undefined, node: Candidate) => boolean {
  const arrived = new Map<Candidate, Set<Visit | undefined>>();
  return (origin, node) => {
    const known = arrived.get(node) ?? new Set();
    arrived.set(node, known);
    return known.size < known.add(origin).size;
  };
}

/** Whether some nodes can reach each other, which calls down a tree or along a pipeline can't. O(messages × nodes). */
export function hasCycle(messages: readonly Message[]): boolean {
  let left = messages;
  for (let count = -1; count !== left.length;) {
    count = left.length;
    const [senders, receivers] = [new Set(left.map(({ from }) => from)), new Set(left.map(({ to }) => to))];
    left = left.filter(({ from, to }) => receivers.has(from) && senders.has(to));
  }
  return left.length > 0;
}

/**
 * 1 if a node makes the same call to several others in one piece of work, and 2 if it then makes a second call to those that have
 * answered, as the coordinator of a commit does. Otherwise 0. O(messages × sites).
 */
export function countRounds(messages: readonly Message[]): number {
  const works = new Map<Visit | undefined, Map<number, { receivers: Set<Candidate>; round: number }>>();
  let most = 0;
  for (const { call, to, visit } of messages) {
    if (call === undefined) continue;
    const calls = entryOf(works, call.entry, () => new Map());
    const isSecond = visit.hasAnswered && [...calls.values()].some(({ receivers }) => receivers.size > 1 && receivers.has(to));
    const { receivers, round } = entryOf(calls, call.callSite, () => ({ receivers: new Set<Candidate>(), round: isSecond ? 2 : 1 }));
    if (receivers.add(to).size > 1) most = Math.max(most, round);
  }
  return most;
}

export function nodesOf(messages: readonly Message[]): readonly Candidate[] {
  return [...new Set(messages.flatMap(({ from, to }) => [from, to]))];
}

export function isMost(messages: readonly Message[], test: (message: Message) => boolean): boolean {
  return 2 * messages.filter(test).length > messages.length;
}
