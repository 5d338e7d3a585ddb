// Finds updates of a file that overlap with an update by another thread or process.

import type { StringIndex } from '../../../model/trace/indexes.ts';
import { countEventsBefore, eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { eventKinds, markKinds } from '../../../model/vocabulary.ts';
import { type AccessPair, accessPairsOf, type Conflict } from '../../races/accessPairs.ts';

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
  const pairs = accessPairsOf(trace).filter(({ kind }) => kind === 'storeUpdate');
  if (pairs.every(({ thread }) => thread === pairs[0].thread)) return [];
  const earliest = pairs.sort((a, b) => a.second.timeNs - b.second.timeNs).slice(0, maxUpdates);
  const updates = earliest.flatMap((pair) => fileUpdateOf(trace, pair) ?? []).sort((a, b) => a.writtenNs - b.writtenNs);
  const lastByFile = new Map<StringIndex, FileUpdate>();
  return updates.flatMap((update) => {
    const { pair, file, readNs } = update;
    const last = lastByFile.get(file);
    lastByFile.set(file, update);
    const overlaps = last !== undefined && last.pair.thread !== pair.thread && last.writtenNs > readNs + trace.header.clockErrorNs;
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
