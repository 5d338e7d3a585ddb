// Finds out which commands of a run use different rows, in a traced replay with a mark after each write to a database.

import { sentAt, threadOf } from '../../analysis/attribution/commandFacts.ts';
import { conflictOfCommands } from '../../analysis/databases/conflicts.ts';
import { accessesByCommand } from '../../analysis/databases/rowAccesses.ts';
import { effectsOf } from '../../analysis/steps/effects.ts';
import { keyOf, orderedCommands } from '../../explore/commands/orderedCommands.ts';
import type { RowConflicts } from '../../explore/run.ts';
import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { beforeStart, type ScheduledRun } from '../../model/schedule/schedule.ts';
import type { Command } from '../../model/trace/commands.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';

/** A command that the trace lacks, or whose statement is not understood, may use any row. */
export async function findRowConflicts(command: ScheduledCommand, { schedule }: ScheduledRun): Promise<RowConflicts> {
  const marks = orderedCommands(schedule).map((each) => ({
    thread: each.thread.name,
    lineage: each.step.lineage + beforeStart,
    text: keyOf(each),
  }));
  const path = await command.recordCommands(schedule, marks).catch(() => null);
  const trace = path && valueOrNull(() => replayRun(path, endOfRun(readRecordedRun(path), maxLoadedRecords)));
  if (!trace) return () => true;
  const commands = findCommandsByMark(trace, new Set(marks.map(({ text }) => text)));
  return (a, b) => {
    const ofA = commands.get(a);
    const ofB = commands.get(b);
    if (ofA === undefined || ofB === undefined) return true;
    return ofA.some((each) => ofB.some((other) => conflictOfCommands(trace, each, other) !== 'none'));
  };
}

/** Only those that read or write. The others, such as `COMMIT`, stand for their transactions. */
function findCommandsByMark(trace: Trace, texts: ReadonlySet<string>): ReadonlyMap<string | undefined, readonly Command[]> {
  const marks = effectsOf(trace).filter(({ kind, text }) => kind === 'note' && texts.has(text));
  const byThread = Map.groupBy(marks, ({ task }) => trace.tasks.thread[task]);
  return Map.groupBy(accessesByCommand(trace).keys(), (command) => {
    const own = byThread.get(threadOf(trace, command)) ?? [];
    return own[countBefore(own.length, (at) => own[at]!.atNs < sentAt(trace, command))]?.text;
  });
}
