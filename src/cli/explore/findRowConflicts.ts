// Finds out which commands of a run use different rows, in a traced replay with a mark after each write to a database.

import { sentAt, threadOf } from '../../analysis/attribution/commandFacts.ts';
import { agree, type Row, type RowAccess, resultOf, rowAccessesOf } from '../../analysis/databases/rowAccesses.ts';
import { effectsOf } from '../../analysis/steps/effects.ts';
import { keyOf, orderedCommands } from '../../explore/commands/orderedCommands.ts';
import type { RowConflicts } from '../../explore/run.ts';
import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { beforeStart, type ScheduledRun } from '../../model/schedule/schedule.ts';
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
  const rows = findRowsByMark(trace, new Set(marks.map(({ text }) => text)));
  const rowsOfMark = (mark: string): readonly Row[] => rows.get(mark) ?? [new Map()];
  return (a, b) => rowsOfMark(a).some((row) => rowsOfMark(b).some((other) => agree(row, other)));
}

function findRowsByMark(trace: Trace, texts: ReadonlySet<string>): ReadonlyMap<string | undefined, readonly Row[]> {
  const marks = effectsOf(trace).filter(({ kind, text }) => kind === 'note' && texts.has(text));
  const byThread = Map.groupBy(marks, ({ task }) => trace.tasks.thread[task]);
  const byMark = Map.groupBy(rowAccessesOf(trace), ({ command }) => {
    const own = byThread.get(threadOf(trace, command)) ?? [];
    return own[countBefore(own.length, (at) => own[at]!.atNs < sentAt(trace, command))]?.text;
  });
  return new Map([...byMark].map(([mark, accesses]) => [mark, accesses.flatMap(rowsOf)]));
}

/** A column that a write changes does not identify its row, as `version` in `SET version = 2 WHERE id = 7 AND version = 1`. */
function rowsOf(access: RowAccess): readonly Row[] {
  const { statement, content, keys, assigned } = access;
  if (statement.verb === 'insert') return [assigned];
  if (statement.verb !== 'read') return [new Map([...keys].filter(([column]) => !statement.assigned.has(column)))];
  const hasWholeResult = content.cells.length === content.count;
  return hasWholeResult ? resultOf(access) : [keys];
}
