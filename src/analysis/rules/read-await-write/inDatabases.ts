// Words the races in databases.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { exactSourceOf } from '../../attribution/commandCalls.ts';
import { senderWithoutLine } from '../../attribution/commandSenders.ts';
import { detailOf, recordedGaps } from '../../coverage.ts';
import { noteCutSearch } from '../../cutSearches.ts';
import { accessOfCommand, transactionLimitsOf } from '../../databases/describeCommands.ts';
import { type ExpiredLock, findExpiredLocks } from '../../databases/locks/expiredLocks.ts';
import { accessIn, mostSpecificCall, sourceInCall } from '../../databases/races/accessIn.ts';
import type { CalledAccess } from '../../databases/races/callers.ts';
import { hasFailedRequest } from '../../databases/races/failedUnits.ts';
import { isWarning } from '../../databases/races/findRowRaces.ts';
import { foldersToInclude, includeArgumentsFor } from '../../databases/races/includeOption.ts';
import type { RowRace } from '../../databases/races/rowRace.ts';
import type { Access, Severity } from '../../findings/finding.ts';
import { observationsOf } from '../../observations.ts';
import type { Race } from '../../races/raceFindings.ts';
import { judgedRacesOf, trialOf } from '../../trials/trialRaces.ts';
import { routeOf } from '../../trials/trials.ts';
import { nameOfTask } from '../../waitGraph/describeWaits.ts';
import { adviceFor, messageOf } from './databaseTexts.ts';
import { messageOfTrial } from './trialTexts.ts';
import { isOnlyNoted, noteUncheckedCommands, noteUnrecordedDrivers } from './uncheckedCommands.ts';

const overlapLabels = {
  read: translatableText('The earlier statement is here.'),
  otherWrite: translatableText('The other call’s statement is here.'),
};

export function racesInDatabases(trace: Trace): readonly Race[] {
  noteUnrecordedDrivers(trace);
  if (trace.commands === undefined) return [];
  noteUncheckedCommands(trace);
  const expired = findExpiredLocks(trace).map((each) => describeExpiredLock(trace, each));
  const inRows = judgedRacesOf(trace).filter((race) => !isOnlyNoted(race));
  const races = [...expired, ...withLinesOfAlike(trace, inRows)];
  const omittedFromNs = observationsOf(trace, 'commandsOmitted').reduce((first, { timeNs }) => Math.min(first, timeNs), Infinity);
  if (omittedFromNs < Infinity) noteCutSearch(trace, 'commands of databases');
  return races.filter((race) => race.write.atNs < omittedFromNs && hasAllRecords(trace, race));
}

/**
 * Once the budget of stacks is spent, a command without an `await` has only the line of its function. Its race then counts for an earlier
 * race of the same function and statement, instead of becoming a second finding.
 */
function withLinesOfAlike(trace: Trace, races: readonly RowRace[]): readonly Race[] {
  const lines = new Map<string, Race['location']>();
  return races.map((told) => {
    const race = describeRowRace(trace, told);
    const { command } = told.write;
    const definition = trace.tasks.source[told.call < 0 ? told.write.callers[0].task : told.call];
    const key = `${definition} ${command.content?.shape}`;
    if (race.write.location !== null) lines.set(key, race.location);
    const line = lines.get(key);
    if (line !== undefined) return { ...race, location: line };
    if (race.write.location !== null || race.location === null) return race;
    const message = translatableText(
      '{0} The line of the last statement is not recorded, so this is the start of its function.',
      race.message,
    );
    return { ...race, message };
  });
}

/** A missing command can be the second read that makes a call correct. */
function hasAllRecords(trace: Trace, { read, write }: Race): boolean {
  const thread = trace.tasks.thread[write.task];
  const hasGap = recordedGaps(trace, thread).some(({ fromNs, toNs }) => fromNs < write.atNs && toNs > read.atNs);
  return !hasGap && detailOf(trace, thread, read.atNs, write.atNs) === 'full';
}

export function describeRowRace(trace: Trace, race: RowRace): Race {
  const { read, write, other, before, otherRead, context } = race;
  const callOf = (access: CalledAccess): TaskIndex => (hasLineInCall(trace, race, access) ? race.call : mostSpecificCall(trace, access));
  const call = callOf(write);
  const sameFunction = other.callers.find(({ task }) => trace.tasks.source[task] === trace.tasks.source[call]);
  const rival = sameFunction?.task ?? mostSpecificCall(trace, other);
  const limits = transactionLimitsOf(trace, [read.command, write.command, other.command]);
  const ofRival = [...new Set([...before, otherRead ?? other])]
    .filter((each) => each !== other)
    .map((each) => exactAccessIn(trace, each, rival));
  const ofWrite = exactAccessIn(trace, write, call);
  const isCauseOfFailure = !isWarning(race) && hasFailedRequest(trace, race);
  const message = messageOf(trace, race, isCauseOfFailure);
  const trial = trialOf(trace, race);
  const sender = senderWithoutLine(trace, write.command);
  return {
    severity: severityOf(race),
    message: trial === undefined ? message : messageOfTrial(trace, trial, race, message),
    suggestion: adviseInclude(trace, race) ?? adviceFor(race),
    ...(!race.isHarmful && !isCauseOfFailure && { isUnproven: true, foldersToInclude: foldersToInclude(trace, [race.read, race.write]) }),
    // Each route has its own evidence, also if it shares its line with others.
    subject: trial === undefined ? read.statement.table : `${read.statement.table} ${routeOf(trace, trial)}`,
    location: accessIn(trace, write, call).location,
    name: sender === null ? nameOfTask(trace, call) : sender.method || sender.package,
    calls: [call, rival],
    read: exactAccessIn(trace, read, callOf(read)),
    write: ofWrite,
    otherWrite: exactAccessIn(trace, other, rival),
    ...(race.kind === 'overlap' && { labels: overlapLabels }),
    context: [
      ...ofRival,
      ...context.map((each) => exactAccessIn(trace, each, call)),
      ...limits.map((each) => accessOfCommand(trace, each)),
    ],
  };
}

/** Null unless it is the code of a package that decides whether a race has done harm. */
function adviseInclude(trace: Trace, race: RowRace): TranslatableText | null {
  if (race.isHarmful) return null;
  const folders = foldersToInclude(trace, [race.read, race.write]);
  if (folders.length > 0)
    return translatableText(
      'Whether that does harm depends on the code of a package. To check it, run again with --include {0}',
      includeArgumentsFor(folders),
      folders.join(', '),
    );
  return race.write.isOfPackage
    ? translatableText('Whether that does harm depends on the code of a package. To check it, run again with --include and its folder.')
    : null;
}

function severityOf(race: RowRace): Severity {
  if (!isWarning(race)) return 'information';
  const isProven = race.rows === 'same' && !race.mayBeConstrained;
  return isProven ? 'error' : 'warning';
}

/** Without a location if only its function is known. */
function exactAccessIn(trace: Trace, access: CalledAccess, call: TaskIndex): Access {
  const found = accessIn(trace, access, call);
  return sourceInCall(trace, access.callers, call) !== 0 ||
    exactSourceOf(trace, access.command) !== 0 ||
    senderWithoutLine(trace, access.command) !== null
    ? found
    : { ...found, location: null };
}

/** A middleware that has only called the next one has no line for its statements. Nor is a call guilty that has relied on nothing. */
function hasLineInCall(trace: Trace, { kind, call }: RowRace, { callers }: CalledAccess): boolean {
  return kind !== 'overlap' && (callers[0].task === call || sourceInCall(trace, callers, call) !== 0);
}

function describeExpiredLock(trace: Trace, { grant, nextGrant, release }: ExpiredLock): Race {
  const read = accessOfCommand(trace, grant);
  return {
    severity: 'warning',
    message: translatableText('A lock in Redis expired while it was in use: another call acquired it before this one released it.'),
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
