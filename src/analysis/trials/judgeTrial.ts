// Gives each trial its verdict. "The same" needs evidence too: the copies have overlapped, or the program has kept them apart.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { UncheckedReason } from '../../model/schedule/duplicationReport.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { commandsOf, endedAt, hasFailed, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { conflictOf } from '../databases/conflicts.ts';
import { accessesByCommand, hasChanged, isWrite, type RowAccess } from '../databases/rowAccesses.ts';
import { readingOf } from '../databases/statements/readings.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { callerOf } from '../services/transactions.ts';
import { macrotaskOf } from '../steps/queues.ts';
import { isCalled, laterChangesOf } from './copyAccesses.ts';
import { findDoubledEffects, httpGroup } from './copyEffects.ts';
import { findHarm, type Harm, isFailure, isIdempotent, isRefusedOnlyLater } from './findHarm.ts';
import { type Copy, copiesOf, rivalOf, type Trial, trialsOf, twinOf } from './trials.ts';

export type Judgement =
  | { readonly verdict: 'race'; readonly harm: Harm }
  | { readonly verdict: 'same' }
  | { readonly verdict: 'not checked'; readonly reason: UncheckedReason };

const givenUp = ['crashed', 'upload', 'stream', 'unanswered'] as const;

export const judgementsOf: (trace: Trace) => ReadonlyMap<Trial, Judgement> = oncePerTrace(
  (trace) => new Map(trialsOf(trace).map((trial) => [trial, judge(trace, trial)])),
);

function judge(trace: Trace, trial: Trial): Judgement {
  const harm = findHarm(trace, trial);
  const reason = harm === undefined ? doubtSameness(trace, trial) : doubtHarm(trace, trial, harm);
  if (reason !== undefined) return { verdict: 'not checked', reason };
  return harm === undefined ? { verdict: 'same' } : { verdict: 'race', harm };
}

function doubtHarm(trace: Trace, trial: Trial, harm: Harm): UncheckedReason | undefined {
  const { kind, read, write, otherWrite } = harm;
  if (isDisturbed(trace, trial, read ?? write)) return 'disturbed';
  if (kind === 'acceptedTwice' && isIdempotent(harm) && !hasCalledTwice(trial)) return 'acceptedTwice';
  // The error of a statement explains a failure too, as that of a deadlock does.
  const isExplained = read !== undefined || (kind === 'failed' && hasFailed(trace, write.command));
  if (!isExplained) return kind === 'lostUpdate' ? 'sameValue' : 'unexplained';
  return isCalled(write) && isCalled(otherWrite) ? undefined : 'withoutLine';
}

function doubtSameness(trace: Trace, trial: Trial): UncheckedReason | undefined {
  const { first, second, repetition } = trial;
  const isWhole = trial.steps.has('completed') && copiesOf(trial).every(({ requests }) => requests.length > 0);
  if (!isWhole) return givenUp.find((step) => trial.steps.has(step)) ?? 'cut';

  const atOnce = [first, second];
  if (atOnce.some(isFailure) && !isFailure(repetition)) return 'unexplained';
  if (hasUnknownStatement(trace, trial)) return 'unknownStatement';
  if (hasLaterWork(trace, trial)) return 'lateWork';
  if (atOnce.every(({ changes }) => changes.length === 0)) return isRefusedOnlyLater(trial) ? 'unexplained' : 'noChange';
  if (findDoubledEffects(trial).length > 0) return 'calledTwice';
  if (atOnce.some((copy) => mayMissNewRow(trace, copy, rivalOf(trial, copy)))) return 'missedRow';

  const repetitionNs = trace.spans.startNs.at(repetition.requests[0]);
  if (atOnce.some(({ changes }) => changes.some(({ sentNs }) => sentNs > repetitionNs))) return 'lateWork';
  const hasTriedWorstOrder = trial.steps.has('waited') || atOnce.every((copy) => hasOverlapped(trace, copy, rivalOf(trial, copy)));
  return hasTriedWorstOrder ? undefined : 'noOverlap';
}

/** Whether a copy has started work that writes after its response, and that the trial has therefore not compared. */
function hasLaterWork(trace: Trace, trial: Trial): boolean {
  const compared = new Set(copiesOf(trial).flatMap(({ accesses }) => accesses));
  const requests = [trial.first, trial.second].flatMap((copy) => copy.requests);
  return requests.some((request) =>
    laterChangesOf(trace)
      .get(request)
      ?.some((change) => !compared.has(change)),
  );
}

/** Another effect proves no harm, because it can be a line of a log or a metric. */
function hasCalledTwice(trial: Trial): boolean {
  return findDoubledEffects(trial).some(({ group }) => group === httpGroup);
}

/**
 * Whether a copy has added a row or an item after a look at the same place that can have missed that of the other copy. Only the program
 * knows if that breaks a rule, such as "one active row" or "each number once". Postgres can let two conditional inserts miss each other at
 * any time, and no hold can force that.
 */
function mayMissNewRow(trace: Trace, copy: Copy, other: Copy): boolean {
  const adds = ({ statement, command }: RowAccess): boolean =>
    statement.verb === 'insert' || (command.service === 'Redis' && statement.relative.size > 0);
  return copy.changes.filter(adds).some((added) => {
    if (added.statement.isConditional && added.command.service === 'Postgres') return true;
    const rival = other.changes.find((each) => each === twinOf(added, copy, other));
    if (rival === undefined) return false;
    const visibleNs = endedAt(trace, rival.session.commit ?? rival.command);
    const looks = copy.accesses.filter((each) => each.endedNs <= added.sentNs && !adds(each) && conflictOf(each, rival) !== 'none');
    return looks.length > 0 && looks.at(-1)!.sentNs < visibleNs;
  });
}

/** Whether other work has changed those rows during the trial, so that the repetition shows nothing about the two copies. */
function isDisturbed(trace: Trace, trial: Trial, access: RowAccess): boolean {
  return changesOfOthers(trace, trial).some((change) => conflictOf(access, change) !== 'none');
}

/** Whether the threads of a trial have sent a statement that was not understood, or a write that belongs to no copy and to no call. */
function hasUnknownStatement(trace: Trace, trial: Trial): boolean {
  const isOfThreads = (command: Command): boolean => trial.threads.has(threadOf(trace, command));
  const isUnread = (command: Command): boolean => readingOf(trace, command) === 'not understood';
  const hasStrayWrite = changesOfOthers(trace, trial).some(({ command }) => isOfThreads(command) && callerOf(trace, command) < 0);
  return hasStrayWrite || commandsDuring(trace, trial).filter(isOfThreads).some(isUnread);
}

function changesOfOthers(trace: Trace, trial: Trial): readonly RowAccess[] {
  const own = new Set(copiesOf(trial).flatMap(({ accesses }) => accesses.map(({ command }) => command)));
  const others = commandsDuring(trace, trial).filter((command) => !own.has(command));
  return others.flatMap((command) => accessesByCommand(trace).get(command) ?? []).filter(hasChanged);
}

/** Whether the other copy has made the read before each change of this one too, or nothing could come between that read and the change. */
function hasOverlapped(trace: Trace, copy: Copy, other: Copy): boolean {
  return copy.changes.every((change) => {
    const read = copy.accesses.findLast((each) => !isWrite(each) && each.endedNs <= change.sentNs);
    const twin = read && twinOf(read, copy, other);
    if (read === undefined || twin === undefined) return true;
    // A held command has the time at which the program has written it, so only its end says when it has left.
    return twin.sentNs < endedAt(trace, change.session.commit ?? change.command) || isOneCallback(trace, read, change);
  });
}

function isOneCallback(trace: Trace, read: RowAccess, change: RowAccess): boolean {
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
