// The row of one function: its calls on thin tracks, as a chart if there are too many, or each on its own row.

import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatCount } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';
import { inputLabels } from '../calls/callInputs.ts';
import type { TaskGroup } from '../calls/taskGroup.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { compactSize, type NewRow, normalSize, type RowBuilder } from './rowBuilder.ts';
import { rowKey } from './rowKey.ts';
import { chartSize, lowChartSize, pitches, tallChartSize, trackSize } from './trackSize.ts';

const chartSizes = { low: lowChartSize, normal: chartSize, tall: tallChartSize };
const maxTracks = 6;
/** With more calls, each is narrower than a pixel in the whole run, so that tracks would only be solid lines. */
const maxCallsOnTracks = 5_000;
/** A tile has a limited number of spans, but its charts count all. */
const maxActivitiesOnTracks = 500;

export function addCallRows(builder: RowBuilder, { trace, groups, rejections }: TraceIndex, given: Omit<NewRow, 'kind'>): void {
  const { lane, level = 0, key = lane } = given;
  if (builder.isHidden(level, key)) {
    builder.add({ kind: 'tasks', ...given }, 'nothing');
    return;
  }
  const group = groups.get(lane)!;
  const calls = group.tasks.length;
  const location = sourceLocation(trace, trace.lanes[lane].source);
  const facts = countCalls(calls, rejections.get(lane)?.length ?? 0);
  const row: NewRow = { kind: 'tasks', facts, ...(location && { location: shortLocation(location) }), ...given };
  if (builder.options.oneTaskPerRow.includes(lane)) addOneTaskPerRow(builder, trace, group, row);
  else addTracksOrChart(builder, row, group.rowCount('packed'), calls, inputLabels(trace, group.tasks[0]).length > 0);
}

function countCalls(calls: number, failed: number): string {
  if (calls === 1) return '';
  return failed > 0 ? t('{0} failed', formatCount(failed)) : `×${formatCount(calls)}`;
}

/** For a visible function or lane of activities. `hasInputs`: its tracks need room for the labels of their calls. */
export function addTracksOrChart(builder: RowBuilder, row: NewRow, tracks: number, calls: number, hasInputs = false): void {
  const key = rowKey('tracks', row.lane);
  const isCrowded = tracks > maxTracks || (row.kind === 'tasks' ? tracks > 1 && calls > maxCallsOnTracks : calls > maxActivitiesOnTracks);
  const { viewHeight = 'normal' } = builder.options;
  if (isCrowded && builder.isCollapsed(key, true)) {
    builder.add({ ...row, ...chartSizes[viewHeight], crowded: 'chart' }, row.kind === 'tasks' ? 'collapsed' : 'nothing');
    return;
  }
  const content = row.kind === 'tasks' ? 'packed' : 'nothing';
  const pitch = hasInputs ? pitches.tall : isCrowded ? pitches.expanded : pitches[viewHeight];
  const size = viewHeight === 'low' ? compactSize : normalSize;
  builder.add({ ...row, ...trackSize(0, tracks, pitch, size), ...(isCrowded && { crowded: 'tracks' }) }, content);
  for (let track = 1; track < tracks; track++) builder.addTrack(trackSize(track, tracks, pitch, size), content);
}

function addOneTaskPerRow(builder: RowBuilder, trace: Trace, group: TaskGroup, row: NewRow): void {
  const count = group.rowCount('oneTaskPerRow');
  builder.add({ ...row, task: group.byCreation[0] }, 'oneTaskPerRow');
  for (let at = 1; at < count; at++) {
    const tasks = at === count - 1 ? group.tasks.length - at : 1;
    const facts = tasks > 1 ? t('{0} merged', translateCount(tasks, 'task', 'tasks')) : '';
    const label = (tasks === 1 && inputLabels(trace, group.byCreation[at])[0]) || `#${at + 1}`;
    builder.addTrack({ ...normalSize, label, task: group.byCreation[at], facts }, 'oneTaskPerRow');
  }
}
