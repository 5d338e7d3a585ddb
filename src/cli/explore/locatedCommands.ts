// Adds their lines and their senders to the two commands whose order decides. The scheduler knows only their names.

import { sentAt, threadOf } from '../../analysis/attribution/commandFacts.ts';
import { ownerAt } from '../../analysis/attribution/owners.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { lineOfCommand, statementName } from '../../analysis/databases/describeCommands.ts';
import { findRowRaces, isWarning } from '../../analysis/databases/races/findRowRaces.ts';
import type { RowRace } from '../../analysis/databases/races/rowRace.ts';
import { runsBefore } from '../../analysis/databases/races/visibility.ts';
import { callerOf } from '../../analysis/services/transactions.ts';
import { useOf } from '../../analysis/shared/commandResources.ts';
import { lineOfUse } from '../../analysis/shared/describeUses.ts';
import { explainCommands, explainStatements, senders } from '../../explore/commands/decidingCommands.ts';
import { spanCode } from '../../model/codes.ts';
import type { DecidingEvent, FailureExplanation } from '../../model/schedule/report.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command } from '../../model/trace/commands.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { markedCommand } from '../../viewmodel/own/decidingOrder.ts';

/**
 * Null unless both events are commands. The failing run can end before the second one, so the passing run is asked next, in which they
 * have the opposite order.
 */
export function withLocatedCommands({ order }: FailureExplanation, trace: Trace, hasPassed = false): FailureExplanation | null {
  const first = markedCommand(trace, hasPassed ? 1 : 0);
  const second = markedCommand(trace, hasPassed ? 0 : 1);
  if (order === null || first === undefined || second === undefined) return null;
  return explainCommands(locate(order[0], trace, first, second, false), locate(order[1], trace, second, first, true));
}

/**
 * Where the order of two callbacks decides, the two runs differ in little else. If only the failing one has a proven race in a database,
 * its stale read and the write that it has missed say more than those callbacks. Null if there is no such race, or more than one.
 */
export function withRacingStatements({ order, delays }: FailureExplanation, failing: Trace, passing: Trace): FailureExplanation | null {
  if (order === null || !traceHas(passing, 'all records')) return null;
  const usual = racesByLine(passing);
  const added = [...racesByLine(failing)].filter(([line]) => !usual.has(line));
  if (added.length !== 1) return null;
  const race = added[0]![1].find((each) => isWarning(each) && runsBefore(failing, each.read.command, each.other.command));
  if (race === undefined) return null;
  const describe = (event: DecidingEvent, command: Command, other: Command): DecidingEvent =>
    locate({ ...event, text: translatableText('{0}', statementName(failing, command)) }, failing, command, other, false);
  const first = describe(order[0], race.read.command, race.other.command);
  const second = describe(order[1], race.other.command, race.read.command);
  return { ...explainStatements(first, second), delays };
}

function racesByLine(trace: Trace): ReadonlyMap<string, readonly RowRace[]> {
  const races = findRowRaces(trace).filter(({ kind }) => kind !== 'overlap');
  return Map.groupBy(races, ({ read }) => {
    const place = lineOfCommand(trace, read.command);
    return place === null ? '' : shortLocation(place);
  });
}

function locate(event: DecidingEvent, trace: Trace, command: Command, other: Command, namesThread: boolean): DecidingEvent {
  const place = lineOfUse(trace, useOf(trace, command));
  const text = place === null ? event.text : translatableText('{0} ({1})', event.text, shortLocation(place));
  return { ...event, place, text: withSender(text, trace, command, other, namesThread) };
}

/** Of the two requests, the first is the one that has started earlier. */
function withSender(text: TranslatableText, trace: Trace, command: Command, other: Command, namesThread: boolean): TranslatableText {
  const ownNs = startOfRequest(trace, command);
  const otherNs = startOfRequest(trace, other);
  if (ownNs < otherNs) return senders.firstRequest(text);
  if (ownNs > otherNs) return senders.secondRequest(text);
  const isElsewhere = namesThread && threadOf(trace, command) !== threadOf(trace, other);
  return isElsewhere ? senders.otherThread(text) : text;
}

/** NaN if it belongs to none. */
function startOfRequest(trace: Trace, command: Command): number {
  const owner = ownerAt(trace, callerOf(trace, command), sentAt(trace, command));
  return owner !== null && trace.spans.kind[owner.span] === spanCode.request ? trace.spans.startNs.at(owner.span) : Number.NaN;
}
