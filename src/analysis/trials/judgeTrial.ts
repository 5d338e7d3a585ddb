// Gives each trial its verdict. "The same" needs evidence too: the copies have overlapped, or the program has kept them apart.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { UncheckedReason } from '../../model/schedule/duplicationReport.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { commandsOf, endedAt, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { conflictOf } from '../databases/conflicts.ts';
import type { CalledAccess } from '../databases/races/callers.ts';
import { unitsOf } from '../databases/races/units.ts';
import { accessesByCommand, hasChanged, isWrite } from '../databases/rowAccesses.ts';
import { readingOf } from '../databases/statements/readings.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { macrotaskOf } from '../steps/queues.ts';
import { changesOf, findHarm, type Harm, hasFailed, isIdempotent, isRefusedOnlyLater, rivalOf } from './findHarm.ts';
import { type Copy, copiesOf, type Trial, trialsOf, twinOf } from './trials.ts';

export type Judgement =
  | { readonly verdict: 'race'; readonly harm: Harm }
  | { readonly verdict: 'same' }
  | { readonly verdict: 'not checked'; readonly reason: UncheckedReason };

const givenUp = ['upload', 'stream', 'unanswered'] as const;

export const judgementsOf: (trace: Trace) => ReadonlyMap<Trial, Judgement> = oncePerTrace(
  (trace) => new Map(trialsOf(trace).map((trial) => [trial, judge(trace, trial)])),
);

function judge(trace: Trace, trial: Trial): Judgement {
  const notChecked = (reason: UncheckedReason): Judgement => ({ verdict: 'not checked', reason });
  const isWhole = trial.steps.has('completed') && copiesOf(trial).every(({ requests }) => requests.length > 0);
  if (!isWhole) return notChecked(givenUp.find((step) => trial.steps.has(step)) ?? 'cut');

  const harm = findHarm(trial);
  if (harm === undefined) {
    const doubt = findDoubt(trace, trial);
    return doubt === undefined ? { verdict: 'same' } : notChecked(doubt);
  }
  if (isDisturbed(trace, trial, harm.read ?? harm.write)) return notChecked('disturbed');
  if (harm.kind === 'acceptedTwice' && isIdempotent(harm) && !hasCalledTwice(trial)) return notChecked('acceptedTwice');
  // A status of 500 needs no read to be worse, as after a deadlock.
  return harm.read !== undefined || harm.kind === 'failed' ? { verdict: 'race', harm } : notChecked('unexplained');
}

function hasCalledTwice({ first, second, repetition }: Trial): boolean {
  return Math.min(first.callCount, second.callCount) > repetition.callCount;
}

/** Whether other work has changed those rows during the trial, so that the repetition shows nothing about the two copies. */
function isDisturbed(trace: Trace, trial: Trial, access: CalledAccess): boolean {
  const own = commandsOfTrial(trial);
  const others = commandsDuring(trace, trial).filter((command) => !own.has(command));
  const changes = others.flatMap((command) => accessesByCommand(trace).get(command) ?? []).filter(hasChanged);
  return changes.some((change) => conflictOf(access, change) !== 'none');
}

function findDoubt(trace: Trace, trial: Trial): UncheckedReason | undefined {
  const { first, second, repetition } = trial;
  const atOnce = [first, second];
  if (atOnce.some(hasFailed) && !atOnce.every(hasFailed) && !hasFailed(repetition)) return 'unexplained';
  if (hasUnknownStatement(trace, trial)) return 'unknownStatement';
  if (atOnce.every((copy) => changesOf(copy).length === 0)) return isRefusedOnlyLater(trial) ? 'unexplained' : 'noChange';
  if (hasCalledTwice(trial)) return 'calledTwice';

  const repetitionNs = trace.spans.startNs.at(repetition.requests[0]);
  if (atOnce.some((copy) => changesOf(copy).some(({ sentNs }) => sentNs > repetitionNs))) return 'lateWork';
  const hasTriedWorstOrder = trial.steps.has('waited') || atOnce.every((copy) => hasOverlapped(trace, copy, rivalOf(trial, copy)));
  return hasTriedWorstOrder ? undefined : 'noOverlap';
}

/** Whether the threads of a trial have sent a statement that was not understood, or a write whose request is unknown. */
function hasUnknownStatement(trace: Trace, trial: Trial): boolean {
  const threads = new Set(copiesOf(trial).flatMap(({ requests }) => requests.map((request) => trace.spans.thread[request])));
  const isUnknown = (command: Command): boolean => {
    if (readingOf(trace, command) === 'not understood') return true;
    return accessesByCommand(trace).get(command)?.some(hasChanged) === true && !commandsOfRequests(trace).has(command);
  };
  return commandsDuring(trace, trial).some((command) => threads.has(threadOf(trace, command)) && isUnknown(command));
}

/** Whether the other copy has made the read before each change of this one too, or nothing could come between that read and the change. */
function hasOverlapped(trace: Trace, copy: Copy, other: Copy): boolean {
  return changesOf(copy).every((change) => {
    const read = copy.accesses.findLast((each) => !isWrite(each) && each.endedNs <= change.sentNs);
    const twin = read && twinOf(read, copy, other);
    if (read === undefined || twin === undefined) return true;
    // A held command has the time at which the program has written it, so only its end says when it has left.
    return twin.sentNs < endedAt(trace, change.session.commit!) || isOneCallback(trace, read, change);
  });
}

function isOneCallback(trace: Trace, read: CalledAccess, change: CalledAccess): boolean {
  const callbackAt = (ns: number): number => {
    const point = pointOfThread(trace, threadOf(trace, read.command), ns);
    return point === null ? -1 : macrotaskOf(trace, point.block);
  };
  return callbackAt(read.sentNs) >= 0 && callbackAt(read.sentNs) === callbackAt(change.sentNs);
}

function commandsDuring(trace: Trace, { startNs, endNs }: Trial): readonly Command[] {
  const all = commandsOf(trace);
  const countUntil = (ns: number): number => countBefore(all.length, (at) => sentAt(trace, all[at]) <= ns);
  return all.slice(countUntil(startNs), countUntil(endNs));
}

function commandsOfTrial(trial: Trial): ReadonlySet<Command> {
  return new Set(copiesOf(trial).flatMap(({ accesses }) => accesses.map(({ command }) => command)));
}

const commandsOfRequests = oncePerTrace(
  (trace): ReadonlySet<Command> => new Set(unitsOf(trace).accesses.flatMap(({ request, command }) => (request < 0 ? [] : command))),
);
