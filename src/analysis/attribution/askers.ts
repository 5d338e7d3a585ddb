// Decides whether a command or an outgoing call belongs to the request whose async context created it.
//
// A queue runs the job of one request in the context of another. So the context counts only with a reason:
//
//     no other request was open             nobody else can have asked
//     the request has waited for it         and it was not just ahead in a queue: see awaitedWork.ts and servingLoops.ts
//     the request has started it directly   and its response has reached no other request: see directStarts.ts

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { awaitedWorkOf } from './awaitedWork.ts';
import { askingSlice } from './batches.ts';
import { connectionsOf, sentAt } from './commandFacts.ts';
import { isStartedDirectly } from './directStarts.ts';
import { contextOfAsker, firstReaction, handoversOf, isContested } from './handovers.ts';
import { isSharedHandle, recordedOwnerAt } from './owners.ts';
import { mayBeAhead } from './servingLoops.ts';
import { linksOf, sliceAt } from './sliceLinks.ts';

/**
 * - `awaited`: the request of the context has waited for the response.
 * - `likely`: it has not, but nothing points to another request.
 * - `unproven`: a queue may have run it, and nobody has waited for it.
 * - `contested`: its response has reached another request.
 */
export type ContextVerdict = 'awaited' | 'likely' | 'unproven' | 'contested';

/** Whether no other request has been open on its thread from the start of `activity` until a time. Tests are compared with tests. */
export function isAloneUntil(trace: Trace, activity: SpanIndex, atNs: Nanoseconds): boolean {
  return atNs < aloneUntilOf(trace).get(activity)!;
}

/** Whether the last request that a thread has started by a time has overlapped with an earlier one. */
export function followsOverlap(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): boolean {
  const own = activitiesOf(trace)[thread];
  const last = own[countBefore(own.length, (at) => trace.spans.startNs.at(own[at]) <= atNs) - 1];
  return last !== undefined && !isAloneUntil(trace, last, atNs);
}

const aloneUntilOf = oncePerTrace((trace) => {
  const { kind, startNs, endNs } = trace.spans;
  const aloneUntil = new Map<SpanIndex, Nanoseconds>();
  for (const ofThread of activitiesOf(trace))
    for (const rivals of Map.groupBy(ofThread, (span) => kind[span] === spanCode.test).values()) {
      let latestEndNs = 0;
      for (const [at, span] of rivals.entries()) {
        const nextNs = at + 1 < rivals.length ? startNs.at(rivals[at + 1]) : Infinity;
        aloneUntil.set(span, latestEndNs <= startNs.at(span) ? nextNs : 0);
        latestEndNs = Math.max(latestEndNs, Number.isNaN(endNs.at(span)) ? Infinity : endNs.at(span));
      }
    }
  return aloneUntil;
});

/** O(slices) once per trace. */
export function judgeContext(trace: Trace, span: SpanIndex, context: SpanIndex, askedNs: Nanoseconds): ContextVerdict {
  const { responses, followed, lenders } = awaitedWorkOf(trace);
  const isAwaited = !lenders.has(context) && responses.get(span)?.includes(context) === true;
  if (isAwaited) return mayBeAhead(trace, span, context) ? 'contested' : 'awaited';
  if (isContested(trace, span, context)) return 'contested';
  // The end of a request that hangs can't confirm anything.
  if (!followed.has(context) && !lenders.has(context)) return 'likely';
  return isStartedDirectly(trace, askingSlice(trace, span), askedNs, lenders.has(context)) ? 'likely' : 'unproven';
}

/**
 * Whether a response may have settled the promise of a lock or a connection, because the callback of the command released it.
 * A command is written in the context of its promise, or else by the code that has freed its connection or flushes a buffer.
 */
export function mayBeRelease(trace: Trace, command: Command): boolean {
  const { writtenIn } = command;
  if (writtenIn < 0) return false;
  const [previous, next] = neighborsOf(trace).get(command)!;
  const owner = ownerOfAsker(trace, command);
  if (owner >= 0 && isSharedHandle(trace, writtenIn)) {
    // A client that was busy with a command of the same request has queued this one.
    if (previous !== undefined && ownerOfAsker(trace, previous) === owner) return false;
    // A new connection first serves the request that has opened it.
    const { parent, createdNs } = trace.tasks;
    const opener = previous?.role === 'connect' ? recordedOwnerAt(trace, parent[writtenIn], createdNs.at(writtenIn)) : -1;
    if (opener >= 0) return opener !== owner;
  }

  const { context, response, turn } = linksOf(trace);
  const writing = sliceAt(trace, writtenIn, sentAt(trace, command));
  if (writing < 0 || context[writing] === contextOfAsker(trace, command)) return false;
  if (handoversOf(trace).continued.has(command.span)) return true;
  if (previous?.writtenIn === writtenIn || next?.writtenIn === writtenIn) return false;
  if (context[writing] < 0) return !isSharedHandle(trace, trace.slices.task[turn[writing]]);
  const hasFreedIt = previous !== undefined && response[firstReaction(trace, writing)] === previous.span;
  return !hasFreedIt || contextOfAsker(trace, previous) !== context[writing];
}

function ownerOfAsker(trace: Trace, { asker }: Command): SpanIndex {
  return asker === null ? -1 : recordedOwnerAt(trace, asker.task, asker.atNs);
}

/** The commands before and after each one on its connection. */
const neighborsOf = oncePerTrace((trace) => {
  const neighbors = new Map<Command, readonly (Command | undefined)[]>();
  for (const own of connectionsOf(trace)) for (const [at, command] of own.entries()) neighbors.set(command, [own[at - 1], own[at + 1]]);
  return neighbors;
});
