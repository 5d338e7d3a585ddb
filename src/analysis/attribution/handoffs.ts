// Answers which send has caused a job or a handler, for which activity it was made, and the reverse.

import { activityCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import { type Handoffs, joinHandoffs, type NoSender, type Receive, type Send } from '../../model/trace/handoffs.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { recordedGaps, threadHas } from '../coverage.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { findCarriedSend, findCarrier } from './carriedCalls.ts';
import type { Owner } from './owners.ts';
import { ownerOfSend } from './senders.ts';

/** Why an activity runs. A batch has one for each item. */
export interface Cause {
  readonly received: Observation<'handoffReceived'>;
  /** Null if it is unknown which send it was. The owner can still be known, if it has made all candidates. */
  readonly send: Send | null;
  /** The activity that has sent it. Its basis is `recorded` only if both the link and the owner of the send are. */
  readonly owner: Owner | null;
  /** Of the link between the send and the handler. */
  readonly basis: Basis;
  /** Set if neither the send nor its owner is known. `ambiguous`: several flows can have sent it. */
  readonly reason?: NoSender | 'ambiguous';
}

/** All sends of a trace, in order of time. */
export function sendsOf(trace: Trace): readonly Send[] {
  return handoffsOf(trace).sends;
}

/** In order of time. */
export function sendsOfActivity(trace: Trace, span: SpanIndex): readonly Send[] {
  return sendsByOwner(trace).get(span) ?? [];
}

const sendsByOwner = oncePerTrace((trace) => Map.groupBy(sendsOf(trace), (send) => ownerOfSend(trace, send)?.span ?? -1));

/** Empty for a request or a test. */
export function causesOfActivity(trace: Trace, span: SpanIndex): readonly Cause[] {
  return linksOf(trace).causes.get(span) ?? [];
}

/** The activities that have handled a send, in the order of their starts: the attempts of a job, or the handler of each subscriber. */
export function handlersOfSend(trace: Trace, send: Send): readonly SpanIndex[] {
  return linksOf(trace).handlers.get(send) ?? [];
}

/** The attempt of the same job or delivery before this one; −1 if there is none. */
export function previousAttemptOf(trace: Trace, span: SpanIndex): SpanIndex {
  return linksOf(trace).previous.get(span) ?? -1;
}

/** The attempt of the same job or delivery after this one; −1 if there is none. */
export function nextAttemptOf(trace: Trace, span: SpanIndex): SpanIndex {
  return laterAttemptsOf(trace).next.get(span) ?? -1;
}

/** Whether the trace has a later attempt of this job or delivery. */
export function isDeliveredAgain(trace: Trace, cause: Cause): boolean {
  return linksOf(trace).repeated.has(cause);
}

/** The activity itself if the trace has no later attempt. */
export function lastAttemptOf(trace: Trace, span: SpanIndex): SpanIndex {
  return laterAttemptsOf(trace).last.get(span) ?? span;
}

const laterAttemptsOf = oncePerTrace((trace) => {
  const next = new Map<SpanIndex, SpanIndex>();
  const last = new Map<SpanIndex, SpanIndex>();
  for (const [span, previous] of [...linksOf(trace).previous].reverse()) {
    next.set(previous, span);
    last.set(previous, last.get(span) ?? span);
  }
  return { next, last };
});

/** From when an activity has waited for its start: its earliest send, or the end of the previous attempt. Null if unknown. */
export function queuedSinceNs(trace: Trace, span: SpanIndex): Nanoseconds | null {
  const { startNs, endNs } = trace.spans;
  const previous = previousAttemptOf(trace, span);
  // An attempt that has expired can still run.
  if (previous >= 0) return endNs.at(previous) <= startNs.at(span) ? endNs.at(previous) : null;
  const first = causesOfActivity(trace, span).filter(({ send, received }) => send !== null && received.attempt <= 1);
  return first.length === 0 ? null : first.reduce((earliest, { send }) => Math.min(earliest, send!.fact.timeNs), startNs.at(span));
}

const handoffsOf = oncePerTrace((trace): Handoffs => {
  const facts = byThread(trace, observationsOf(trace, 'handoffSent', 'handoffSettled', 'handoffReceived'));
  return joinHandoffs(
    trace.threads.map((_, thread) => ({
      facts: facts.get(thread) ?? [],
      clockErrorNs: runOf(trace, thread).clockErrorNs,
      gaps: recordedGaps(trace, thread),
      hasWatched: !threadHas(trace, thread, 'level full'),
    })),
  );
});

const linksOf = oncePerTrace((trace) => {
  const causes = new Map<SpanIndex, Cause[]>();
  const handlers = new Map<Send, SpanIndex[]>();
  const previous = new Map<SpanIndex, SpanIndex>();
  const repeated = new Set<Cause>();
  const lastAttempts = new Map<string, { readonly span: SpanIndex; readonly cause: Cause }>();
  const causeOf = createCauses(trace);
  for (const receive of handoffsOf(trace).receives) {
    const span = spanOfFact(trace, receive.fact);
    if (span < 0) continue;
    const cause = causeOf(receive);
    entryOf(causes, span, () => []).push(cause);
    if (cause.send !== null) entryOf(handlers, cause.send, () => []).push(span);

    const delivery = deliveryOf(cause);
    if (delivery === null) continue;
    const last = lastAttempts.get(delivery);
    lastAttempts.set(delivery, { span, cause });
    if (last === undefined || !isFurtherAttempt(trace, receive, last.span)) continue;
    previous.set(span, last.span);
    repeated.add(last.cause);
  }
  return { causes, handlers, previous, repeated };
});

/** Not every library numbers its attempts, and Bull does not count one that has stalled. */
function isFurtherAttempt({ spans }: Trace, { fact }: Receive, earlier: SpanIndex): boolean {
  if (fact.attempt > 1) return true;
  return fact.idKey !== 0 && spans.outcome[earlier] === activityCode.retried;
}

/** Equal for the attempts of one job or message at one subscriber. Null if they can't be told from others. */
function deliveryOf({ received: { idKey, payloadKey, subscriber }, send }: Cause): string | null {
  if (idKey !== 0) return `${idKey} ${subscriber}`;
  return send === null ? null : `${payloadKey} ${subscriber}`;
}

function createCauses(trace: Trace): (receive: Receive) => Cause {
  /** By list of sends: how many of its first ones have the same owner. */
  const sameOwnerCounts = new Map<readonly Send[], number>();
  const countSameOwner = (sends: readonly Send[]): number => {
    const span = ownerOfSend(trace, sends[0])?.span;
    const other = sends.findIndex((send) => ownerOfSend(trace, send)?.span !== span);
    return other < 0 ? sends.length : other;
  };
  return (receive) => {
    const { fact: received, sends, candidates, basis, reason } = receive;
    const carried = findCarriedSend(trace, receive, (owner) => sendsOfActivity(trace, owner));
    if (carried !== undefined) return { received, send: carried, owner: ownerOfSend(trace, carried), basis: 'recorded' };
    const carrier = reason === undefined ? null : findCarrier(trace, receive);
    if (carrier !== null) return { received, send: null, owner: carrier, basis: carrier.basis };
    if (reason !== undefined) return { received, send: null, owner: null, basis, reason };
    const sender = ownerOfSend(trace, sends[0]);
    const isPresumed = basis === 'presumed' || candidates > 1;
    const owner = sender !== null && isPresumed ? { ...sender, basis: 'presumed' as const } : sender;
    if (candidates === 1) return { received, send: sends[0], owner, basis };
    const isOneFlow = owner !== null && candidates <= entryOf(sameOwnerCounts, sends, () => countSameOwner(sends));
    if (isOneFlow) return { received, send: null, owner, basis: 'presumed' };
    return { received, send: null, owner: null, basis: 'presumed', reason: 'ambiguous' };
  };
}
