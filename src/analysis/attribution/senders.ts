// Answers for which activity a job, message or call was sent.
//
// That is the owner of the call that sends, with two exceptions. The code that drains a buffer sends the items of others, and so can a
// loop that an activity has only started. Such a send has no owner.

import { functionCodes, taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { lastWaitEndedBy, waitAt } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { ancestorsUpTo, findAncestor } from '../ancestors.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Owner, ownerOf } from './owners.ts';
import { remoteOwnerAt } from './remoteOwners.ts';

const reactionCodes: ReadonlySet<number> = new Set([taskCode.promise, taskCode.microtask, taskCode.tick, taskCode.immediate]);
const knownOwners = oncePerTrace(() => new Map<Send, Owner | null>());

/** Null if the code worked for none, or that is unknown. */
export function ownerOfSend(trace: Trace, send: Send): Owner | null {
  return entryOf(knownOwners(trace), send, () => findOwner(trace, send));
}

function findOwner(trace: Trace, { fact }: Send): Owner | null {
  const { task, timeNs } = fact;
  const inContext = fact.activity === 0 ? -1 : spanOfFact(trace, fact);
  if (fact.activity !== 0 && inContext < 0) return null;
  const owner: Owner | null = inContext < 0 ? remoteOwnerAt(trace, task, timeNs) : { span: inContext, basis: 'recorded' };
  if (owner === null) return ownerOfLateReaction(trace, task);

  const calls = callsBehind(trace, task, owner.span);
  if (calls.some((call) => factsAt(trace, trace.tasks.source[call]).usesBuffer)) return null;
  if (owner.basis === 'recorded') return owner;
  // A callback of a connection is presumed to work for whoever has opened it.
  const isStartedByOwner = calls.some((call) => ownerOf(trace, call)?.basis === 'recorded');
  return isStartedByOwner && !calls.some((call) => isLooping(trace, call, timeNs)) ? owner : null;
}

/**
 * A client that connects at its first use sends later, perhaps after the response, and so does a library that flushes in an immediate. Only
 * the library's own reactions are then between the call of the request and the send. A timer, a socket or a function of the user could serve other requests too.
 */
function ownerOfLateReaction(trace: Trace, task: TaskIndex): Owner | null {
  const isOfLibrary = (each: TaskIndex): boolean => reactionCodes.has(trace.tasks.kind[each]) && trace.tasks.source[each] === 0;
  const first = findAncestor(trace, task, (each) => !isOfLibrary(each) || ownerOf(trace, each)?.basis === 'recorded');
  return first >= 0 && isOfLibrary(first) ? { span: ownerOf(trace, first)!.span, basis: 'presumed' } : null;
}

/** The calls of an activity that have led to a task. */
function callsBehind(trace: Trace, task: TaskIndex, span: SpanIndex): readonly TaskIndex[] {
  const isOwn = (each: TaskIndex): boolean => ownerOf(trace, each)?.span === span;
  const ancestors = ancestorsUpTo(trace, task, (each) => each !== task && !isOwn(each));
  return ancestors.filter((each) => functionCodes.has(trace.tasks.kind[each]) && (each === task || isOwn(each)));
}

/** Whether a call has waited in a loop, and is in that loop again. */
function isLooping(trace: Trace, call: TaskIndex, atNs: Nanoseconds): boolean {
  const isInLoop = (wait: number): boolean => wait >= 0 && factsAt(trace, trace.waits.source[wait]).isInLoop === true;
  return isInLoop(lastWaitEndedBy(trace, call, atNs)) && isInLoop(waitAt(trace, call, atNs));
}
