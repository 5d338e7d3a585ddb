// Words the races in databases, and says which statements were not checked.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { shortLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { sourceOfCommand } from '../../attribution/commandCalls.ts';
import { commandsOf, nameOf } from '../../attribution/commandFacts.ts';
import { detailOf, recordedGaps } from '../../coverage.ts';
import { noteCutSearch, noteUnchecked } from '../../cutSearches.ts';
import { accessOfCommand, lineOfCommand, statementName, taskOfCommand, transactionLimitsOf } from '../../databases/describeCommands.ts';
import { type ExpiredLock, findExpiredLocks } from '../../databases/locks/expiredLocks.ts';
import type { CalledAccess } from '../../databases/races/callers.ts';
import { findRowRaces, type ToldRace } from '../../databases/races/findRowRaces.ts';
import { hasChanged, readingOf, rowAccessesOf } from '../../databases/rowAccesses.ts';
import type { Access } from '../../findings/finding.ts';
import { observationsOf } from '../../observations.ts';
import type { Race } from '../../races/raceFindings.ts';
import { nameOfTask } from '../../waitGraph/describeWaits.ts';
import { adviceFor, messageOf } from './databaseTexts.ts';

const maxNamed = 3;

export function racesInDatabases(trace: Trace): readonly Race[] {
  if (trace.commands === undefined) return [];
  noteUnreadStatements(trace);
  const hasUnknownCall = rowAccessesOf(trace).some((access) => hasChanged(access) && taskOfCommand(trace, access.command) < 0);
  if (hasUnknownCall)
    noteUnchecked(trace, 'Some writes to a database belong to no known call of your code, and were not checked for races.');
  const expired = findExpiredLocks(trace).map((each) => describeExpiredLock(trace, each));
  const races = [...expired, ...withLinesOfAlike(trace, findRowRaces(trace))];
  const omittedFromNs = observationsOf(trace, 'commandsOmitted').reduce((first, { timeNs }) => Math.min(first, timeNs), Infinity);
  if (omittedFromNs < Infinity) noteCutSearch(trace, 'commands of databases');
  return races.filter((race) => race.write.atNs < omittedFromNs && hasAllRecords(trace, race));
}

/**
 * Once the budget of stacks is spent, a command without an `await` has only the line of its function. Its race then counts for an earlier
 * race of the same function and statement, instead of becoming a second finding.
 */
function withLinesOfAlike(trace: Trace, races: readonly ToldRace[]): readonly Race[] {
  const lines = new Map<string, Race['location']>();
  return races.map((told) => {
    const race = describe(trace, told);
    const { command } = told.write;
    const definition = trace.tasks.source[told.call];
    const key = `${definition} ${command.content?.shape}`;
    if (sourceOfCommand(trace, command) !== definition) lines.set(key, race.location);
    return { ...race, location: lines.get(key) ?? race.location };
  });
}

/** A missing command can be the second read that makes a call correct. */
function hasAllRecords(trace: Trace, { read, write }: Race): boolean {
  const thread = trace.tasks.thread[write.task];
  const hasGap = recordedGaps(trace, thread).some(({ fromNs, toNs }) => fromNs < write.atNs && toNs > read.atNs);
  return !hasGap && detailOf(trace, thread, read.atNs, write.atNs) === 'full';
}

function noteUnreadStatements(trace: Trace): void {
  const unread = commandsOf(trace).filter((command) => readingOf(trace, command) === 'not understood');
  if (unread.length === 0) return;
  const names = unread.map((command) => {
    const location = lineOfCommand(trace, command);
    return nameOf(trace, command) + (location === null ? '' : ` at ${shortLocation(location)}`);
  });
  const distinct = [...new Set(names)];
  const rest = distinct.length > maxNamed ? `, and ${distinct.length - maxNamed} more` : '';
  noteUnchecked(
    trace,
    `These statements were not understood, and so not checked for races: ${distinct.slice(0, maxNamed).join(', ')}${rest}.`,
  );
}

function describe(trace: Trace, race: ToldRace): Race {
  const { read, write, other, otherAccesses, call } = race;
  const accessOf = ({ command, callers: [caller] }: CalledAccess): Access =>
    accessOfCommand(trace, command, { task: caller.task, wait: caller.isWaiting ? caller.wait : -1 });
  // The fault is in the call that joins the read and the write, and not in a helper that only sends a statement.
  const inCall = (access: CalledAccess, task: number): Access => {
    const caller = access.callers.find((each) => each.task === task && each.isWaiting);
    const own = accessOf(access);
    return { ...own, location: (caller && sourceLocation(trace, trace.waits.source[caller.wait])) ?? own.location };
  };
  const rival = (other.callers.find(({ task }) => trace.tasks.source[task] === trace.tasks.source[call]) ?? other.callers[0]).task;
  const message = messageOf(race, statementName(trace, read.command), statementName(trace, write.command));
  const limits = transactionLimitsOf(trace, [read.command, write.command, other.command]);
  return {
    severity: race.isProven ? 'warning' : 'information',
    message: race.isProven ? message : translatableText('{0} That order can be intended.', message),
    suggestion: adviceFor(race),
    subject: read.statement.table,
    location: inCall(write, call).location,
    name: nameOfTask(trace, call),
    calls: [call, rival],
    read: inCall(read, call),
    write: inCall(write, call),
    otherWrite: inCall(other, rival),
    context: [...otherAccesses.map((each) => inCall(each, rival)), ...limits.map((command) => accessOfCommand(trace, command))],
  };
}

function describeExpiredLock(trace: Trace, { grant, nextGrant, release }: ExpiredLock): Race {
  const read = accessOfCommand(trace, grant);
  return {
    severity: 'warning',
    message: translatableText('A lock in Redis has expired under its holder: another call got it before this one had released it.'),
    suggestion: translatableText('Let the lock outlast the work, or extend it meanwhile.'),
    subject: 'lock',
    location: read.location,
    name: nameOfTask(trace, read.task),
    read,
    write: accessOfCommand(trace, release),
    otherWrite: accessOfCommand(trace, nextGrant),
    context: [],
  };
}
