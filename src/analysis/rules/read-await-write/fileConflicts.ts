// Finds updates of a file that overlap with an update by another thread or process.

import type { StringIndex } from '../../../model/trace/indexes.ts';
import { machineOf, runOf } from '../../../model/trace/runs.ts';
import { countEventsBefore, eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { eventKinds, markKinds } from '../../../model/vocabulary.ts';
import { limited } from '../../cutSearches.ts';
import { observationsOf } from '../../observations.ts';
import { type AccessPair, accessPairOf, type Conflict } from '../../races/accessPairs.ts';

interface FileUpdate {
  readonly pair: AccessPair;
  readonly file: StringIndex;
  readonly readNs: number;
  readonly writtenNs: number;
}

/** How far the search for the marks of an update goes back. */
const maxEvents = 500;
const maxUpdates = 1000;

export function findFileConflicts(trace: Trace): readonly (Conflict & Pick<FileUpdate, 'file'>)[] {
  const rows = observationsOf(trace, 'secondAccess').filter(({ access }) => access === 'storeUpdate');
  if (rows.every(({ task }) => trace.tasks.thread[task] === trace.tasks.thread[rows[0].task])) return [];
  const earliest = limited(
    trace,
    rows.sort((a, b) => a.timeNs - b.timeNs),
    maxUpdates,
    'updates of files',
  );
  const updates = earliest.flatMap((row) => fileUpdateOf(trace, accessPairOf(trace, row)) ?? []).sort((a, b) => a.writtenNs - b.writtenNs);
  const lastByFile = new Map<string, FileUpdate>();
  return updates.flatMap((update) => {
    const { pair, file, readNs } = update;
    // On another machine, the same path is usually another file.
    const key = `${machineOf(trace, pair.thread)} ${file}`;
    const last = lastByFile.get(key);
    lastByFile.set(key, update);
    const overlaps =
      last !== undefined && last.pair.thread !== pair.thread && last.writtenNs > readNs + runOf(trace, pair.thread).clockErrorNs;
    return overlaps ? [{ ...pair, file, other: last.pair.second }] : [];
  });
}

/** The last file that the thread wrote between the two accesses, if it also read that file there. */
function fileUpdateOf(trace: Trace, pair: AccessPair): FileUpdate | undefined {
  const { events } = trace;
  const thread = trace.threads[pair.thread];
  const last = countEventsBefore(trace, thread, pair.second.timeNs);
  const first = Math.max(countEventsBefore(trace, thread, pair.first.timeNs), last - maxEvents);
  let write = -1;
  for (let sequence = last; sequence > first; sequence--) {
    const event = eventAt(thread, sequence);
    const mark = eventKinds[events.kind[event]] === 'mark' ? markKinds[events.detail[event]] : undefined;
    if (mark === 'fs.write' && write < 0) write = event;
    if (mark === 'fs.read' && write >= 0 && events.name[event] === events.name[write]) {
      return { pair, file: events.name[write], readNs: events.timeNs.at(event), writtenNs: events.timeNs.at(write) };
    }
  }
  return undefined;
}
