// Finds the variables, fields and entries that the steps of a run share, in a replay with `--variables` and a mark before each step.

import { anyKey, isFirstValue, type Place, placeAt } from '../../analysis/values/places.ts';
import { type ValueLog, valueLogOf } from '../../analysis/values/valueLog.ts';
import { writersOf } from '../../analysis/values/writers.ts';
import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { ScheduledRun, ThreadSchedule } from '../../model/schedule/schedule.ts';
import { endOfRun } from '../../model/trace/excerpt.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';

const max = { records: 1_000_000, touchesOfStep: 20 };

/** If the run can't be traced, the search continues with the touches that it has. */
export async function findVariables(command: ScheduledCommand, run: ScheduledRun): Promise<ScheduledRun> {
  const marksOf = ({ name, steps }: ThreadSchedule) => steps.map(({ id, lineage }) => ({ thread: name, lineage, text: `${name} ${id}` }));
  const marks = run.schedule.threads.flatMap(marksOf);
  const path = await command.recordVariables(run.schedule, marks).catch(() => null);
  const log = path && valueOrNull(() => valueLogOf(replayRun(path, endOfRun(readRecordedRun(path), max.records))));
  const all = new Map(run.touches);
  for (const [name, steps] of log ? findAccesses(log, new Set(marks.map(({ text }) => text))) : []) {
    if (steps.size < 2 || ![...steps.values()].includes(false)) continue;
    for (const [step, onlyReads] of steps)
      all.set(step, [...(all.get(step) ?? []), { kind: 'variable' as const, name, onlyReads }].slice(0, max.touchesOfStep));
  }
  return { ...run, touches: all };
}

/** By place and step: whether it only reads. */
function findAccesses(log: ValueLog, marks: ReadonlySet<string>): ReadonlyMap<string, ReadonlyMap<string, boolean>> {
  const { trace, rows } = log;
  const nameOf = (event: number): string => trace.strings[trace.events.name[event]!]!;
  const starts = Array.from({ length: trace.events.count }, (_, event) => event).filter((event) => marks.has(nameOf(event)));
  const byThread = Map.groupBy(starts, (event) => threadOfEvent(trace, event));
  const accesses = new Map<string, Map<string, boolean>>();
  const add = (row: number, { owner, key }: Place, onlyReads: boolean): void => {
    const own = byThread.get(log.threadOf(row)) ?? [];
    const start = own[countBefore(own.length, (at) => own[at]! < rows.nextEvent[row]!) - 1];
    // A method such as `push` or `clear` changes more than one key, so a collection counts as a whole.
    const isCollection = /^(array|map|set)$/.test(log.shapeOf(log.rowsOfObject(owner)[0] ?? -1));
    if (start !== undefined)
      entryOf(accesses, isCollection ? `${owner}` : `${owner} ${key}`, () => new Map()).set(nameOf(start), onlyReads);
  };
  for (let row = 0; row < rows.count; row++) {
    const place = placeAt(log, row);
    if (place !== null) add(row, place, true);
    add(row, { owner: log.objectOf(row), key: anyKey }, true);
  }
  for (let owner = 1; owner < log.recorded.ownerCount; owner++)
    for (const change of writersOf(log).changesOf(owner))
      if (!isFirstValue(log, change)) add(change.row, { owner, key: change.key }, false);
  return accesses;
}
