// The result of one query, from which the list of matches and the filter of the timeline are made.

import type { RowLayout } from '../../layout/rows.ts';
import { rowOfLane, rowOfSpan, rowOfTask, rowOfThread } from '../../layout/rows.ts';
import { Highlights } from '../../layout/tiles/highlights.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex, LaneIndex, SliceIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Selection } from '../../protocol/selection.ts';
import type { SearchResult } from '../../protocol/timelineSource.ts';
import { t } from '../../text/translate.ts';
import { locateInRows } from '../activities/locateInActivities.ts';
import { rowAnchorOf, timeOf } from '../locate.ts';
import { activityOfItem } from '../own/activityOfItem.ts';
import { findMatches, type MatchList } from './findMatches.ts';
import { listMatches } from './listMatches.ts';
import { nearestLocation } from './matchNames.ts';
import { parseQuery } from './parseQuery.ts';

/** In a live trace, it is also used with the indexes of the next few snapshots. */
export class Search {
  readonly text: string;
  readonly #remarks: Pick<SearchResult, 'problem' | 'note'>;
  readonly #lists: readonly MatchList[] = [];
  readonly #untilNs: number;
  #lanes: ReadonlySet<LaneIndex> | undefined;
  #placed: { readonly rows: string; readonly highlights: Highlights } | undefined;
  #listed: { readonly limit: number; readonly result: SearchResult } | undefined;

  constructor(index: TraceIndex, text: string) {
    const query = parseQuery(text);
    this.text = text;
    this.#untilNs = index.trace.header.ended === null ? index.trace.header.durationNs : Infinity;
    this.#remarks = { problem: typeof query === 'string' ? query : null };
    if (typeof query === 'string' || text.trim() === '') return;
    const nearest = nearestLocation(index.trace, query.location);
    const notes = notesOn(index, nearest?.line);
    if (notes.length > 0) this.#remarks = { problem: null, note: notes.join(' ') };
    this.#lists = findMatches(index, { ...query, location: nearest ?? query.location });
  }

  list(index: TraceIndex, limit: number): SearchResult {
    if (this.#listed?.limit !== limit) this.#listed = { limit, result: { ...listMatches(index, this.#lists, limit), ...this.#remarks } };
    return this.#listed.result;
  }

  lanes(index: TraceIndex): ReadonlySet<LaneIndex> {
    this.#lanes ??= lanesOfMatches(index, this.#lists);
    return this.#lanes;
  }

  highlights(index: TraceIndex, layout: RowLayout): Highlights {
    // Each live update has a new layout, usually with the same rows.
    const rows = layout.rows.map(({ key }, row) => `${key} ${layout.contents[row]}`).join();
    if (this.#placed?.rows !== rows) this.#placed = { rows, highlights: placeMatches(index, layout, this.#lists, this.#untilNs) };
    return this.#placed.highlights;
  }
}

/** How the matches differ from what was asked. `otherLine`: the line that was searched in place of one without records. */
function notesOn({ trace }: TraceIndex, otherLine: number | undefined): readonly string[] {
  const notes: string[] = [];
  if (trace.header.excerpt !== null) notes.push(t('Only the loaded part of this run was searched.'));
  if (otherLine !== undefined) notes.push(t('Nothing is recorded on this line. Showing line {0} instead.', String(otherLine)));
  return notes;
}

/**
 * Finds the lanes on which the matches of a query are drawn.
 * Without the threads of messages, which are always visible. O(matches).
 */
function lanesOfMatches(index: TraceIndex, lists: readonly MatchList[]): ReadonlySet<LaneIndex> {
  const lanes = new Set<LaneIndex>();
  for (const { kind, items } of lists)
    if (kind !== 'message') for (const item of items) lanes.add(rowAnchorOf(index, { kind, index: item }).lane);
  return lanes;
}

/** In the lanes of requests and tests, the result finds the row of an item, or else that of its request or test. It returns −1 for neither. */
function createOwnerRows(index: TraceIndex, layout: RowLayout): (item: Selection) => number {
  const rowsByKey = new Map(layout.rows.map(({ key }, row) => [key, row]));
  const rowOf = (item: Selection): number => {
    const { row, lanes } = locateInRows(index, layout, item);
    return row >= 0 ? row : (rowsByKey.get(lanes[0]) ?? -1);
  };
  return (item) => {
    if (item.kind === 'lane') return -1;
    const activity = item.kind === 'event' ? activityOfItem(index, item) : null;
    return rowOf(activity === null ? item : { kind: 'span', index: activity.span });
  };
}

/** Running code is also highlighted on the strip of its thread, and a message at both ends. O(matches + slices). */
function placeMatches(index: TraceIndex, layout: RowLayout, lists: readonly MatchList[], untilNs: Nanoseconds): Highlights {
  const { tasks, slices, waits, events, messages } = index.trace;
  const highlights = new Highlights(untilNs, messages.count);
  const isMatch = new Uint8Array(tasks.count);
  const onRow = (row: number, item: Selection): void => highlights.add(row, ...timeOf(index, item));
  const onStrip = (slice: SliceIndex): void =>
    highlights.add(rowOfThread(index, layout, tasks.thread[slices.task[slice]]), slices.startNs.at(slice), slices.endNs.at(slice));
  const atEvent = (event: EventIndex): void => {
    if (event >= 0)
      highlights.add(rowOfThread(index, layout, threadOfEvent(index.trace, event)), events.timeNs.at(event), events.timeNs.at(event));
  };
  const place: Readonly<Record<MatchList['kind'], (item: number) => void>> = {
    task(task) {
      highlights.add(rowOfTask(index, layout, task), tasks.createdNs.at(task), taskEnd(index.trace, task));
      isMatch[task] = 1;
    },
    slice(slice) {
      onRow(rowOfTask(index, layout, slices.task[slice]), { kind: 'slice', index: slice });
      onStrip(slice);
    },
    wait: (wait) => onRow(rowOfTask(index, layout, waits.task[wait]), { kind: 'wait', index: wait }),
    span: (span) => onRow(rowOfSpan(index, layout, span), { kind: 'span', index: span }),
    event: atEvent,
    message(message) {
      highlights.messages[message] = 1;
      atEvent(messages.send[message]);
      atEvent(messages.receive[message]);
    },
    lane(lane) {
      // Tasks and activities have the name of their lane, and match themselves.
      const hasItems = lists.length > 1 && (index.groups.has(lane) || index.activities.lanes.has(lane));
      if (!hasItems) onRow(rowOfLane(layout, lane), { kind: 'lane', index: lane });
    },
  };
  const placeInLanes = (kind: MatchList['kind'], item: number): void => {
    const selection = { kind, index: item };
    const row = rowOfOwner(selection);
    if (row < 0) place[kind](item);
    else onRow(row, selection);
  };
  const rowOfOwner = createOwnerRows(index, layout);
  const hasActivities = layout.own?.swimLanes?.activities !== undefined;
  for (const { kind, items } of lists) items.forEach(hasActivities ? (item) => placeInLanes(kind, item) : place[kind]);
  for (let slice = 0; slice < slices.count; slice++) if (isMatch[slices.task[slice]] === 1) onStrip(slice);
  return highlights;
}
