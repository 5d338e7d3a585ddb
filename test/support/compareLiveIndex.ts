// Invariant of live traces: the incremental index gives the same rows, tiles and minimap as the index of the complete trace.

import { isDeepStrictEqual } from 'node:util';
import type { Tile } from '../../src/layout/geometry.ts';
import { layoutRows, type RowOptions } from '../../src/layout/rows.ts';
import { layoutTile } from '../../src/layout/tile.ts';
import { buildTraceIndex } from '../../src/layout/traceIndex.ts';
import type { Selection } from '../../src/protocol/timelineSource.ts';
import type { FullTrace } from '../../src/viewmodel/live/fullTrace.ts';
import type { IndexUpdate } from '../../src/viewmodel/live/liveIndex/liveIndex.ts';
import { minimapOf } from '../../src/viewmodel/minimap.ts';

/** Compares both indexes with several row options and zoom levels. Returns a message for each difference. */
export function compareLiveIndex({ index, auxiliary }: IndexUpdate, fullTrace: FullTrace): readonly string[] {
  const expected = buildTraceIndex(fullTrace.trace);
  const { lanes } = index.metadata;
  if (!isDeepStrictEqual(lanes, fullTrace.trace.lanes)) return ['the lanes differ'];
  const find = (kind: Selection['kind'], id: number): number => fullTrace.find({ kind, index: id } as Selection, lanes)?.index ?? -1;
  const problems: string[] = [];
  for (const [name, rowOptions] of rowOptionCases(fullTrace)) {
    const layout = layoutRows(index, rowOptions);
    const expectedLayout = layoutRows(expected, rowOptions);
    const rows = layout.rows.map((row) => ({ ...row, task: row.task < 0 ? -1 : find('task', row.task) }));
    if (!isDeepStrictEqual(rows, expectedLayout.rows)) problems.push(`the rows differ, ${name}`);
    for (const request of requests(fullTrace, rows.length)) {
      const tile = mapToTraceIndexes(layoutTile(index, layout, request), auxiliary, find);
      const answer = layoutTile(expected, expectedLayout, request);
      for (const part of Object.keys(answer) as (keyof Tile)[]) {
        if (!isDeepStrictEqual(tile[part], answer[part]))
          problems.push(`${part} differ, ${name}, from ${request.fromNs} to ${request.toNs} by ${request.nsPerPixel}`);
      }
    }
  }
  if (!isDeepStrictEqual(minimapOf(index, 20), minimapOf(expected, 20))) problems.push('the minimaps differ');
  return problems;
}

function rowOptionCases({ trace: { lanes } }: FullTrace): readonly (readonly [string, RowOptions])[] {
  const groups = lanes.flatMap(({ kind }, lane) => (kind === 'taskGroup' ? [lane] : []));
  const others = lanes.flatMap(({ kind }, lane) => (kind === 'process' || kind === 'system' ? [lane] : []));
  const rowOptions = { toggled: [], oneTaskPerRow: [], hideIdle: false };
  return [
    ['with default row options', rowOptions],
    ['with other groups collapsed', { ...rowOptions, toggled: groups }],
    ['with other processes and systems collapsed', { ...rowOptions, toggled: others, hideIdle: true }],
    ['with one task per row', { ...rowOptions, oneTaskPerRow: groups }],
  ];
}

function requests({ trace }: FullTrace, endRow: number): readonly Tile['request'][] {
  const { durationNs } = trace.header;
  const all = { firstRow: 0, endRow, fromNs: 0, toNs: durationNs };
  const part = { ...all, fromNs: durationNs / 3, toNs: durationNs / 2 };
  return [0.01, 0.1, 1].flatMap((step) => [all, part].map((window) => ({ ...window, nsPerPixel: (durationNs / 10) * step })));
}

function mapToTraceIndexes(tile: Tile, auxiliary: IndexUpdate['auxiliary'], find: (kind: Selection['kind'], id: number) => number): Tile {
  const { slices, strips, waits, marks, spans, arrows } = tile;
  return {
    ...tile,
    slices: { ...slices, slice: slices.slice.map((id) => find('slice', id)) },
    strips: { ...strips, slice: strips.slice.map((id) => find('slice', id)) },
    waits: { ...waits, wait: waits.wait.map((id) => find('wait', id)) },
    marks: { ...marks, event: marks.event.map((id) => find('event', id)) },
    spans: { ...spans, span: spans.span.map((span) => find('span', auxiliary.spanIds[span])) },
    arrows: { ...arrows, message: arrows.message.map((message) => find('message', auxiliary.messageIds[message])) },
  };
}
