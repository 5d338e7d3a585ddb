// Invariant of live traces: an index that has grown gives the same rows, tiles and minimap as a new one.

import { isDeepStrictEqual } from 'node:util';
import type { Tile } from '../../src/layout/geometry.ts';
import { defaultRowOptions, layoutRows, type RowOptions } from '../../src/layout/rows.ts';
import { layoutTile } from '../../src/layout/tile.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import { minimapOf } from '../../src/viewmodel/minimap.ts';

/** Compares both indexes with several row options and zoom levels. Returns a message for each difference. */
export function compareLiveIndex(index: TraceIndex): readonly string[] {
  // A copy shares no results of analyses with the snapshots.
  const expected = new TraceIndex({ ...index.trace });
  const problems: string[] = [];
  for (const [name, rowOptions] of rowOptionCases(index)) {
    const layout = layoutRows(index, rowOptions);
    const expectedLayout = layoutRows(expected, rowOptions);
    const { rows } = layout;
    if (!isDeepStrictEqual(rows, expectedLayout.rows)) problems.push(`the rows differ, ${name}`);
    for (const request of requests(index, rows.length)) {
      const tile = layoutTile(index, layout, request);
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

function rowOptionCases({ trace: { lanes } }: TraceIndex): readonly (readonly [string, RowOptions])[] {
  const groups = lanes.flatMap(({ kind }, lane) => (kind === 'taskGroup' ? [lane] : []));
  const others = lanes.flatMap(({ kind }, lane) => (kind === 'machine' || kind === 'system' ? [lane] : []));
  const rowOptions = defaultRowOptions;
  return [
    ['with default row options', rowOptions],
    ['with other groups collapsed', { ...rowOptions, toggled: groups }],
    ['with counters expanded', { ...rowOptions, toggled: others, hideIdle: true }],
    ['with one task per row', { ...rowOptions, oneTaskPerRow: groups }],
  ];
}

function requests({ trace }: TraceIndex, endRow: number): readonly Tile['request'][] {
  const { durationNs } = trace.header;
  const all = { firstRow: 0, endRow, fromNs: 0, toNs: durationNs };
  const part = { ...all, fromNs: durationNs / 3, toNs: durationNs / 2 };
  return [0.01, 0.1, 1].flatMap((step) => [all, part].map((window) => ({ ...window, nsPerPixel: (durationNs / 10) * step })));
}
