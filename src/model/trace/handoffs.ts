// Decides which sends a handler can have received.
//
// A handoff is a job, message or call that a library takes from a send to a handler. Its candidates are the earlier sends with the same
// id, or, if no send has its id, with the same payload on the same channel. The order of the candidates never decides among them.

import { countBefore } from '../columns/binarySearch.ts';
import { entryOf } from '../entryOf.ts';
import type { Observation } from '../facts/observations.ts';
import type { Basis } from './attribution.ts';
import type { TimeRange } from './excerpt.ts';
import { createGapTest } from './gapTest.ts';

export type HandoffFact = Observation<'handoffSent' | 'handoffSettled' | 'handoffReceived'>;

export interface HandoffThread {
  /** In the order of their records. */
  readonly facts: Iterable<HandoffFact>;
  readonly clockErrorNs: number;
  readonly gaps: readonly TimeRange[];
  /** Whether it has been at level `watch`, which omits sends. */
  readonly hasWatched: boolean;
}

interface End<Fact> {
  readonly fact: Fact;
  readonly thread: number;
  /** Among the facts of its thread. */
  readonly position: number;
  readonly clockErrorNs: number;
}

export interface Send extends End<Observation<'handoffSent'>> {
  readonly settled: Observation<'handoffSettled'> | undefined;
  /** The keys of its ids. A remote call has one for each attempt. */
  readonly idKeys: readonly number[];
}

/**
 * - `notTraced`: no recorded send fits, or more were received than sent.
 * - `noKey`: the handoff, or an earlier send on its channel, has neither an id nor a hash of its payload.
 * - `backlog`: the channel had items from before the recording.
 * - `missingRecords`: the true send may be in a gap.
 */
export type NoSender = 'notTraced' | 'noKey' | 'backlog' | 'missingRecords';

export interface Receive extends End<Observation<'handoffReceived'>> {
  /** The first `candidates` of these can have sent it. Receives with the same key share the list. */
  readonly sends: readonly Send[];
  readonly candidates: number;
  readonly basis: Basis;
  /** Set if it has no candidate. */
  readonly reason?: NoSender;
}

export interface Handoffs {
  /** In order of time. */
  readonly sends: readonly Send[];
  readonly receives: readonly Receive[];
}

type Received = End<Observation<'handoffReceived'>>;

export function isHandoffFact(fact: Observation): fact is HandoffFact {
  return fact.kind === 'handoffSent' || fact.kind === 'handoffSettled' || fact.kind === 'handoffReceived';
}

/** O(facts log facts). */
export function joinHandoffs(threads: readonly HandoffThread[]): Handoffs {
  const { sends, received } = listEnds(threads);
  const byId = new Map<number, Send[]>();
  for (const send of sends) for (const key of send.idKeys) entryOf(byId, key, () => []).push(send);
  const byPayload = Map.groupBy(sends, ({ fact }) => fact.payloadKey);
  const lacksRecords = createGapTest(threads.flatMap(({ gaps }) => gaps));
  const hasWatched = threads.some((thread) => thread.hasWatched);
  const doubtOfChannel = createChannelCheck(sends);
  const oversupplied = findOversupplied(received, byPayload);

  const joinById = (end: Received): Receive => {
    const joined = withCandidates(end, byId.get(end.fact.idKey) ?? [], 'recorded');
    // Users choose ids, and use them again.
    const mayBeOlder = joined.candidates > 0 && lacksRecords(joined.sends[0]!.fact.timeNs, end.fact.timeNs);
    const mayBeOmitted = joined.candidates === 0 && hasWatched;
    return mayBeOlder || mayBeOmitted ? unlinked(end, 'missingRecords') : joined;
  };
  const joinByPayload = (end: Received): Receive => {
    const { payloadKey, timeNs } = end.fact;
    // An equal payload can wait in its queue for any time.
    if (hasWatched || lacksRecords(0, timeNs)) return unlinked(end, 'missingRecords');
    if (payloadKey === 0) return unlinked(end, 'noKey');
    const doubt = doubtOfChannel(end) ?? (oversupplied.has(payloadKey) ? 'notTraced' : undefined);
    return doubt === undefined ? withCandidates(end, byPayload.get(payloadKey) ?? [], 'presumed') : unlinked(end, doubt);
  };
  // A sender may not learn the id, as when it publishes to a stream without waiting. But a send with another id forbids a link.
  const withIds = new Set(sends.filter(({ idKeys }) => idKeys.length > 0).map(({ fact }) => fact.payloadKey));
  const isOnlyPayloadKnown = ({ fact: { idKey, payloadKey } }: Received): boolean =>
    idKey === 0 || (payloadKey !== 0 && !byId.has(idKey) && byPayload.has(payloadKey) && !withIds.has(payloadKey));
  return { sends, receives: received.map((end) => (isOnlyPayloadKnown(end) ? joinByPayload(end) : joinById(end))) };
}

function listEnds(threads: readonly HandoffThread[]): { readonly sends: readonly Send[]; readonly received: readonly Received[] } {
  const sends: Send[] = [];
  const received: Received[] = [];
  for (const [thread, { facts, clockErrorNs }] of threads.entries()) {
    const own = [...facts];
    const results = Map.groupBy(
      own.filter((fact) => fact.kind === 'handoffSettled'),
      (fact) => fact.send,
    );
    for (const [position, fact] of own.entries()) {
      if (fact.kind === 'handoffSent')
        sends.push({ fact, thread, position, clockErrorNs, ...resultOf(fact, results.get(fact.send) ?? []) });
      if (fact.kind === 'handoffReceived') received.push({ fact, thread, position, clockErrorNs });
    }
  }
  const byTime = (a: End<HandoffFact>, b: End<HandoffFact>): number => a.fact.timeNs - b.fact.timeNs;
  const consumed = new Set(received.map(({ fact }) => fact.channelKey));
  const queued = sends.filter(({ fact }) => !fact.mayBeData || consumed.has(fact.channelKey));
  return { sends: queued.sort(byTime), received: received.sort(byTime) };
}

function resultOf(sent: Send['fact'], results: readonly Observation<'handoffSettled'>[]): Pick<Send, 'settled' | 'idKeys'> {
  const idKeys = [sent, ...results].map(({ idKey }) => idKey).filter((key, at, all) => key !== 0 && all.indexOf(key) === at);
  return { settled: results.findLast(({ isPending }) => !isPending), idKeys };
}

function withCandidates(end: Received, sends: readonly Send[], basis: Basis): Receive {
  const candidates = countEarlier(sends, end);
  return candidates === 0 ? unlinked(end, 'notTraced') : { ...end, sends, candidates, basis };
}

function unlinked(end: Received, reason: NoSender): Receive {
  return { ...end, sends: [], candidates: 0, basis: 'presumed', reason };
}

/** How many of the first `sends` can have preceded a receive. */
function countEarlier(sends: readonly Send[], end: Received): number {
  const latestNs = end.fact.timeNs + end.clockErrorNs;
  const isLaterInThread = (send: Send): boolean => send.thread === end.thread && send.position > end.position;
  let count = countBefore(sends.length, (at) => sends[at]!.fact.timeNs - sends[at]!.clockErrorNs <= latestNs);
  while (count > 0 && isLaterInThread(sends[count - 1]!)) count--;
  return count;
}

/** The payloads that a subscriber has received more often than they had been sent. One of their senders has no records. */
function findOversupplied(received: readonly Received[], byPayload: ReadonlyMap<number, readonly Send[]>): ReadonlySet<number> {
  const found = new Set<number>();
  const tallies = new Map<string, { count: number }>();
  for (const end of received) {
    const { payloadKey, subscriber, attempt } = end.fact;
    if (payloadKey === 0 || attempt > 1) continue;
    const tally = entryOf(tallies, `${payloadKey} ${subscriber}`, () => ({ count: 0 }));
    if (++tally.count > countEarlier(byPayload.get(payloadKey) ?? [], end)) found.add(payloadKey);
  }
  return found;
}

/** The function says why the channel of a receive may have had an equal payload that no record shows. */
function createChannelCheck(sends: readonly Send[]): (end: Received) => NoSender | undefined {
  const byChannel = Map.groupBy(sends, ({ fact }) => fact.channelKey);
  const withBacklog = new Set([...byChannel].filter(([, own]) => hasBacklog(own)).map(([key]) => key));
  const withoutHash = Map.groupBy(
    sends.filter(({ fact, idKeys }) => fact.payloadKey === 0 && idKeys.length === 0),
    ({ fact }) => fact.channelKey,
  );
  return (end) => {
    if (withBacklog.has(end.fact.channelKey)) return 'backlog';
    return countEarlier(withoutHash.get(end.fact.channelKey) ?? [], end) > 0 ? 'noKey' : undefined;
  };
}

/** Whether a queue was longer than its recorded sends. */
function hasBacklog(sends: readonly Send[]): boolean {
  const sentBy = (timeNs: number): number => countBefore(sends.length, (at) => sends[at]!.fact.timeNs <= timeNs);
  return sends.some(({ settled }) => settled !== undefined && settled.queueLength > sentBy(settled.timeNs));
}
