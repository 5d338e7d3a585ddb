// Finds all items that match a query: matches each distinct string once, then scans the tables.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { waitLength } from '../../analysis/time/selfTime.ts';
import { isLevel, spanName } from '../../layout/spanName.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { durationOf } from '../../layout/tracks/track.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { EventIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Selection } from '../../protocol/timelineSource.ts';
import { displayName } from '../../text/displayName.ts';
import { matchInputs } from './matchInputs.ts';
import { containsAll, matchLanes, matchNames, searchSources } from './matchNames.ts';
import { limitsDuration, type Query, type SearchKind } from './parseQuery.ts';

/** The matches in one table. */
export interface MatchList {
  readonly kind: Exclude<Selection['kind'], 'counter'>;
  readonly items: Uint32Array;
}

/** The state of one search. `names`, `lanes` and `sources` are 1 at the indexes that match. */
interface Scan {
  readonly index: TraceIndex;
  readonly query: Query;
  readonly names: Uint8Array;
  /** By task; null in a trace without values. */
  readonly inputs: Uint8Array | null;
  readonly lanes: Uint8Array;
  readonly sources: Uint8Array;
}

const scans: Readonly<Record<SearchKind, readonly [MatchList['kind'], (scan: Scan, found: IntegerColumn) => void]>> = {
  lane: ['lane', scanLanes],
  task: ['task', scanTasks],
  slice: ['slice', (scan, found) => scanSlices(scan, found, Infinity)],
  block: ['slice', (scan, found) => scanSlices(scan, found, 0)],
  wait: ['wait', scanWaits],
  message: ['message', scanMessages],
  mark: ['event', scanMarks],
  span: ['span', scanSpans],
};

/** O(strings + rows of the searched kinds). */
export function findMatches(index: TraceIndex, query: Query): readonly MatchList[] {
  const names = matchNames(index.trace, query.words);
  const inputs = matchInputs(index.trace, query.words);
  const lanes = matchLanes(index.trace.lanes, query.lanes);
  const sources = searchSources(index.trace, query.location);
  return query.kinds.map((searched) => {
    const [kind, scan] = scans[searched];
    const found = new IntegerColumn();
    scan({ index, query, names, inputs, lanes, sources }, found);
    return { kind, items: found.drain() };
  });
}

function matchesDuration({ minNs, maxNs }: Query, ns: number): boolean {
  return ns >= minNs && Math.floor(ns) <= maxNs;
}

function matchesTask({ index, names, inputs, lanes }: Scan, task: TaskIndex): boolean {
  return (names[index.trace.tasks.name[task]] === 1 || inputs?.[task] === 1) && lanes[index.trace.tasks.lane[task]] === 1;
}

function scanLanes({ index, query, lanes, sources }: Scan, found: IntegerColumn): void {
  if (limitsDuration(query)) return;
  for (const lane of index.trace.laneOrder) {
    const { name, source } = index.trace.lanes[lane];
    if (lanes[lane] === 0 || sources[source] === 0 || !query.words.every((word) => displayName(name).toLowerCase().includes(word)))
      continue;
    // A lane with one activity would repeat the match of that activity.
    if (!query.kinds.includes('span') || index.activities.lanes.get(lane)?.spans.length !== 1) found.push(lane);
  }
}

function scanTasks(scan: Scan, found: IntegerColumn): void {
  const { index, query, sources } = scan;
  const { tasks } = index.trace;
  for (let task = 0; task < tasks.count; task++) {
    if (!matchesTask(scan, task) || sources[tasks.source[task]] === 0) continue;
    if (!limitsDuration(query) || matchesDuration(query, taskEnd(index.trace, task) - tasks.createdNs.at(task))) found.push(task);
  }
}

function scanSlices(scan: Scan, found: IntegerColumn, maxDepth: number): void {
  const { index, query, sources } = scan;
  const { tasks, slices } = index.trace;
  for (let slice = 0; slice < slices.count; slice++) {
    if (slices.depth[slice] > maxDepth || !matchesDuration(query, durationOf(index.slices, slice))) continue;
    if (matchesTask(scan, slices.task[slice]) && sources[tasks.source[slices.task[slice]]] === 1) found.push(slice);
  }
}

function scanWaits(scan: Scan, found: IntegerColumn): void {
  const { index, query, sources } = scan;
  const { tasks, waits } = index.trace;
  const findsCallbacks = query.location !== null && query.kinds.includes('task');
  for (let wait = 0; wait < waits.count; wait++) {
    if (sources[waits.source[wait]] === 0 || !matchesTask(scan, waits.task[wait])) continue;
    // The waits of a callback have its location, and would repeat its match.
    if (findsCallbacks && waits.source[wait] === tasks.source[waits.task[wait]]) continue;
    if (matchesDuration(query, waitLength(index.trace, wait))) found.push(wait);
  }
}

function scanMessages({ index, query, names, lanes, sources }: Scan, found: IntegerColumn): void {
  const { messages, threads, events } = index.trace;
  const isAtLocation = (event: EventIndex): boolean => sources[event < 0 ? 0 : events.source[event]] === 1;
  for (const { from, to, bySend, byReceive } of index.messages.pairs) {
    if (![from, to].some((thread) => thread >= 0 && lanes[threads[thread].lane] === 1)) continue;
    const ofPair = bySend.length > 0 ? bySend : byReceive;
    for (let at = 0; at < ofPair.length; at++) {
      const message = ofPair[at];
      if (names[messages.name[message]] === 0 || !isAtLocation(messages.send[message])) continue;
      if (matchesDuration(query, index.messages.endOf(message) - index.messages.startOf(message))) found.push(message);
    }
  }
}

function scanMarks({ index, query, names, lanes, sources }: Scan, found: IntegerColumn): void {
  if (limitsDuration(query)) return;
  const { events, threads } = index.trace;
  index.threads.forEach(({ marks }, thread) => {
    if (lanes[threads[thread].lane] === 0) return;
    for (const list of [marks.alarms, marks.others])
      for (let at = 0; at < list.length; at++) {
        const event = list.at(at);
        if (names[events.name[event]] === 1 && sources[events.source[event]] === 1) found.push(event);
      }
  });
}

/** An activity also matches by its real path, by the details of its outcome, such as a status code, and by its whole trace id. */
function scanSpans({ index, query, names, lanes, sources }: Scan, found: IntegerColumn): void {
  const { spans, threads } = index.trace;
  for (let span = 0; span < spans.count; span++) {
    const lane = spans.lane[span] < 0 ? threads[spans.thread[span]].lane : spans.lane[span];
    const hasId = query.words.length === 1 && query.words[0] === index.trace.strings[spans.traceId[span]];
    const isNamedLevel = isLevel(spans.kind[span]) && query.words.every((word) => spanName(index.trace, span).includes(word));
    if (lanes[lane] === 0 || sources[spans.source[span]] === 0) continue;
    if (names[spans.name[span]] + names[spans.detail[span]] === 0 && !hasId && !isNamedLevel && !hasPath(index, span, query)) continue;
    if (matchesDuration(query, endOfSpan(index, span) - spans.startNs.at(span))) found.push(span);
  }
}

function hasPath({ trace }: TraceIndex, span: SpanIndex, { words }: Query): boolean {
  const exactName = exactNameOf(trace, span);
  return exactName !== trace.strings[trace.spans.name[span]] && containsAll(exactName.toLowerCase(), words);
}
