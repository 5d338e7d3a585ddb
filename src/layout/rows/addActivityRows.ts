// The sections of activities, one for each kind: tests, requests and other named intervals.

import { inOrderOfCreation, threadName } from '../../analysis/threadNames.ts';
import { spanCode } from '../../model/codes.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { activityFacts } from '../activityRows.ts';
import { earlierStartsOf } from '../threads/earlierStarts.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { addTracksOrChart } from './addCallRows.ts';
import { hysteresis } from './callTree.ts';
import { foldedRow } from './foldedRow.ts';
import type { NewRow, RowBuilder } from './rowBuilder.ts';
import { rowKey } from './rowKey.ts';

/** For the threads of a section, and for the names of a thread. */
const maxListed = 10;
/** The method, host and route of an outgoing call. */
const callName = /^(\S+) ([^/]+)(\/.*)$/;

export function addActivityRows(builder: RowBuilder, index: TraceIndex): void {
  const { trace, children, activities } = index;
  const groups = inOrderOfCreation(trace).flatMap((thread) =>
    children[trace.threads[thread].lane].filter((child) => activities.lanes.has(child)),
  );
  const nameOfThread = (lane: LaneIndex): string => threadName(trace, trace.lanes[lane].thread);
  const addThread = (row: ListedRow, collapsed: boolean): void => {
    addLane(builder, index, { ...row, collapsible: true, collapsed });
    addNames(builder, index, row.lane, row.level + 1);
  };
  const isEarlier = (lane: LaneIndex): boolean => earlierStartsOf(trace).has(trace.lanes[lane].thread);

  for (const [heading, all] of Map.groupBy(groups, (lane) => trace.lanes[lane].name)) {
    const { ofKind = [], earlier = [] } = Object.groupBy(all, (lane) => (isEarlier(lane) ? 'earlier' : 'ofKind'));
    builder.startSection(t(heading), { facts: ofKind.length === 1 && trace.threads.length > 1 ? nameOfThread(ofKind[0]) : '' });
    const collapsed = ofKind.reduce((sum, lane) => sum + 1 + children[lane].length, 0) > maxListed;
    if (ofKind.length === 1) addNames(builder, index, ofKind[0], 0);
    else addList(builder, index, { lanes: ofKind, level: 0, nameOf: nameOfThread }, (row) => addThread(row, collapsed));

    if (earlier.length === 0) continue;
    builder.add(foldedRow(rowKey('earlierStarts', earlier[0]), t('Earlier starts'), earlier.map(nameOfThread)), 'nothing');
    for (const lane of earlier) addThread({ kind: 'activity', lane, level: 1, label: nameOfThread(lane) }, false);
  }
}

function addNames(builder: RowBuilder, index: TraceIndex, group: LaneIndex, level: number): void {
  const lanes = index.children[group].filter((lane) => index.activities.lanes.has(lane));
  const hasOneHost = new Set(lanes.map((lane) => callName.exec(index.trace.lanes[lane].name)?.[2])).size === 1;
  addList(builder, index, { lanes, level, nameOf: (lane) => labelOf(index, lane, hasOneHost) }, (row) => addLane(builder, index, row));
}

/** A label is cut off at its end, so it omits the service, which is the heading, and a host that all calls share. */
function labelOf({ trace: { lanes, spans }, activities }: TraceIndex, lane: LaneIndex, hasOneHost: boolean): string {
  const { name, parent } = lanes[lane];
  const [kind, prefix] = [spans.kind[activities.lanes.get(lane)!.spans[0]], `${lanes[parent].name} `];
  if (kind === spanCode.outgoing) return name.replace(callName, hasOneHost ? '$1 $3' : '$1 $3 · $2');
  return kind === spanCode.command && name.startsWith(prefix) ? name.slice(prefix.length) : name;
}

interface LaneList {
  readonly lanes: readonly LaneIndex[];
  readonly level: number;
  nameOf(lane: LaneIndex): string;
}

type ListedRow = NewRow & { readonly level: number };

/** Of a long list, shows the lanes with failures and then those that took longest, each in its place. */
function addList(builder: RowBuilder, { activities }: TraceIndex, { lanes, level, nameOf }: LaneList, add: (row: ListedRow) => void): void {
  const failuresOf = (lane: LaneIndex): number => activities.lanes.get(lane)!.failed;
  const scoreOf = (lane: LaneIndex): number => activities.lanes.get(lane)!.totalNs * (builder.earlier?.chosen.has(lane) ? hysteresis : 1);
  const ranked = lanes.toSorted((a, b) => Math.sign(failuresOf(b)) - Math.sign(failuresOf(a)) || scoreOf(b) - scoreOf(a));
  const listed = new Set(lanes.length > maxListed + 1 ? ranked.slice(0, maxListed) : lanes);
  const rest = new Set(lanes.filter((lane) => !listed.has(lane)));
  for (const lane of lanes.filter((each) => listed.has(each))) {
    builder.choices.chosen.add(lane);
    add({ kind: 'activity', lane, level, label: nameOf(lane) });
  }
  if (rest.size === 0) return;
  const failed = [...rest].reduce((sum: number, lane) => sum + failuresOf(lane), 0);
  const row = foldedRow(rowKey('moreActivities', lanes[0]), t('{0} more', formatCount(rest.size)), Array.from(rest, nameOf));
  builder.add({ ...row, level, facts: failed > 0 ? t('{0} failed', formatCount(failed)) : '' }, 'nothing');
  for (const lane of rest) add({ kind: 'activity', lane, level: level + 1, label: nameOf(lane) });
}

function addLane(builder: RowBuilder, index: TraceIndex, row: ListedRow): void {
  const { spans, rowEnds } = index.activities.lanes.get(row.lane)!;
  if (builder.isHidden(row.level, row.lane)) builder.add(row, 'nothing');
  else addTracksOrChart(builder, { ...row, facts: activityFacts(index, row.lane) }, rowEnds.length, spans.length);
}
