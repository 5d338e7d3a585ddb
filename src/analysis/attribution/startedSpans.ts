// Finds the task that has started each command and outgoing call, and the request or test for which it did.

import { functionCodes, spanCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import { type Command, isSynchronous, type UserCall } from '../../model/trace/commands.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isWatched } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../spansByThread.ts';
import { followsOverlap, isAloneUntil, judgeContext, mayBeRelease } from './askers.ts';
import { askingSlice, batchesOf } from './batches.ts';
import { callsOf } from './commandCalls.ts';
import { commandsOf, sentAt } from './commandFacts.ts';
import { isCallOfUser } from './directStarts.ts';
import { isContested } from './handovers.ts';
import { type Owner, ownerAt, ownerOf, recordedOwnerAt } from './owners.ts';
import { linksOf } from './sliceLinks.ts';

export interface StartedSpan {
  readonly span: SpanIndex;
  /** −1 if unknown. */
  readonly task: TaskIndex;
  /** On its own thread. */
  readonly owner: Owner | null;
  /** For a batch: the further requests that have waited for it. */
  readonly sharedWith?: readonly SpanIndex[];
  /** Set if it has no owner because the evidence disagrees or does not suffice. The owner of its task is then no substitute. */
  readonly isDoubted?: true;
}

type UserPart = 'made it' | 'waits above' | 'none';

const outgoingOf = spansByThread('outgoing');

/** By span. O(commands + outgoing calls), and O(slices) if their requests overlap. */
export const startsOf: (trace: Trace) => ReadonlyMap<SpanIndex, StartedSpan> = oncePerTrace((trace) => {
  const calls = outgoingOf(trace).flatMap((own) => own.map((span) => startOfCall(trace, span)));
  return new Map([...commandsOf(trace).map((command) => startOfCommand(trace, command)), ...calls].map((each) => [each.span, each]));
});

/** By the span of their owner. A batch is listed for each of its requests, with that one as its owner. */
export const startedSpansOf: (trace: Trace) => ReadonlyMap<SpanIndex, readonly StartedSpan[]> = oncePerTrace((trace) =>
  groupStarts(trace, ({ owner }) => owner),
);

export function groupStarts(trace: Trace, ownerOfStart: (start: StartedSpan) => Owner | null): ReadonlyMap<SpanIndex, StartedSpan[]> {
  const groups = new Map<SpanIndex, StartedSpan[]>();
  for (const start of startsOf(trace).values()) {
    entryOf(groups, ownerOfStart(start)?.span ?? -1, () => []).push(start);
    for (const span of start.sharedWith ?? [])
      entryOf(groups, span, () => []).push({ span: start.span, task: -1, owner: { span, basis: 'presumed' } });
  }
  return groups;
}

function startedBy(trace: Trace, span: SpanIndex, task: TaskIndex, basis: Basis): StartedSpan {
  const owner = functionCodes.has(trace.tasks.kind[task]) ? ownerOf(trace, task) : ownerAt(trace, task, trace.spans.startNs.at(span));
  return { span, task, owner: owner && (basis === 'recorded' ? owner : { ...owner, basis }) };
}

function startOfCall(trace: Trace, span: SpanIndex): StartedSpan {
  const atNs = trace.spans.startNs.at(span);
  const start = startedBy(trace, span, trace.spans.task[span], 'recorded');
  if (!canCheck(trace, start, atNs)) return start;
  return check(trace, start, atNs, isCallOfUser(trace, span) ? 'made it' : 'none');
}

function startOfCommand(trace: Trace, command: Command): StartedSpan {
  const { span, asker, writtenIn } = command;
  const sentNs = sentAt(trace, command);
  const call = callsOf(trace).byCommand.get(command);
  if (call !== undefined) {
    const start = startedBy(trace, span, call.task, call.basis);
    return asker !== null && canCheck(trace, start, sentNs) ? check(trace, start, asker.atNs, partOfUser(trace, command, call)) : start;
  }
  if (asker === null || isWatched(trace, span)) return startByWriter(trace, command);

  const owner = ownerAt(trace, asker.task, asker.atNs);
  const isKnown = owner?.basis === 'recorded' || trace.spans.kind[owner?.span ?? -1] === spanCode.test;
  const start: StartedSpan = { span, task: -1, owner: isKnown ? { span: owner!.span, basis: weaker(owner!.basis, asker.basis) } : null };
  const needsCheck = canCheck(trace, start, sentNs);
  const isWriter = isKnown && recordedOwnerAt(trace, writtenIn, sentNs) === owner!.span;
  if (!isWriter && (isKnown || needsCheck) && mayBeRelease(trace, command)) return doubted(start);
  return needsCheck ? check(trace, start, asker.atNs, 'none') : start;
}

/** The user's code has made a command if it has created its promise, also by a call of a library. A function can also just wait above it. */
function partOfUser(trace: Trace, { span, asker, answered }: Command, call: UserCall): UserPart {
  if (asker?.task === answered?.task) return 'made it';
  if (call.wait < 0) return 'none';
  return isCallOfUser(trace, span) ? 'made it' : 'waits above';
}

/** Without a promise, only the context of the write is known. A pool also writes the commands of other requests there. */
function startByWriter(trace: Trace, command: Command): StartedSpan {
  const { span, writer, writtenFor, writtenIn } = command;
  const sentNs = sentAt(trace, command);
  const task = writer?.task ?? -1;
  const ofCall = writtenFor >= 0 ? writtenFor : (ownerOf(trace, task)?.span ?? -1);
  if (ofCall >= 0) return { span, task, owner: { span: ofCall, basis: 'presumed' } };
  const context = recordedOwnerAt(trace, writtenIn, sentNs);
  if (context >= 0 && isSynchronous(command)) return { span, task, owner: { span: context, basis: 'recorded' } };
  return { span, task, owner: context >= 0 && isAloneUntil(trace, context, sentNs) ? { span: context, basis: 'presumed' } : null };
}

/** Without an owner, it can still be a batch, or the work that a request has left running. */
function canCheck(trace: Trace, { span, owner }: StartedSpan, atNs: Nanoseconds): boolean {
  const hasRivals = owner === null ? followsOverlap(trace, trace.spans.thread[span], atNs) : !isAloneUntil(trace, owner.span, atNs);
  return hasRivals && !isWatched(trace, span);
}

/** What the user's code has made follows that code, unless the response has reached another request. */
function check(trace: Trace, start: StartedSpan, askedNs: Nanoseconds, user: UserPart): StartedSpan {
  const { span, owner } = start;
  const context = owner?.basis === 'recorded' ? owner.span : (linksOf(trace).context[askingSlice(trace, span)] ?? -1);
  const batch = batchesOf(trace).get(span)?.requests;
  if (batch !== undefined) {
    if (batch.length === 0) return doubted(start);
    if (owner !== null && batch.includes(owner.span)) return { ...start, sharedWith: batch.filter((each) => each !== owner.span) };
    return { span, task: -1, owner: { span: batch[0], basis: 'presumed' }, sharedWith: batch.slice(1) };
  }
  if (context < 0) {
    // The callback of a socket is presumed to work for the request that has opened it, but a pool lends it to others.
    const isOnlyPresumed = user === 'none' && ownerOf(trace, start.task) !== null;
    return isOnlyPresumed || isContested(trace, span, owner?.span ?? -1) ? doubted(start) : start;
  }
  const followsUser = user !== 'none' && !isContested(trace, span, context);
  if (followsUser && user === 'made it') return start;

  const verdict = judgeContext(trace, span, context, askedNs);
  // A queue that the waiting function has started can run the jobs of other requests below it.
  if (followsUser && verdict !== 'unproven') return start;
  if (verdict === 'awaited') return start;
  if (verdict !== 'likely') return doubted(start);
  return { ...start, owner: { span: context, basis: 'presumed' } };
}

function doubted(start: StartedSpan): StartedSpan {
  return { ...start, owner: null, isDoubted: true };
}

function weaker(a: Basis, b: Basis): Basis {
  return a === 'recorded' ? b : a;
}
