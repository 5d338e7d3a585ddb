// Combines the spans of all threads into one table.

import { Times } from '../../model/trace/times.ts';
import type { SpanTable } from '../../model/trace/trace.ts';
import type { TypedArray } from '../rows/growableColumns.ts';
import type { ReplayedSpan } from '../thread/replayedSpan.ts';
import type { ThreadPart } from './assembleMetadata.ts';
import { keepIndexes } from './keepIndexes.ts';

/** By thread, then start, except that the spans of an earlier snapshot keep their indexes. O(spans log spans). */
export function assembleSpans(parts: readonly ThreadPart[]): SpanTable {
  const rows = keepIndexes(
    parts.flatMap(({ spans }) => spans.toSorted((a, b) => a.startNs - b.startNs)),
    ({ row }) => row.index,
  );
  const count = rows.length;
  const fill = <Values extends TypedArray>(column: Values, read: (span: ReplayedSpan) => number): Values => {
    for (let index = 0; index < count; index++) column[index] = read(rows[index]);
    return column;
  };
  for (let index = 0; index < count; index++) rows[index].row.index = index;
  const thread = new Uint16Array(count);
  for (const [at, { spans }] of parts.entries()) for (const { row } of spans) thread[row.index!] = at;
  return {
    count,
    thread,
    kind: fill(new Uint8Array(count), ({ kind }) => kind),
    startNs: Times.view(fill(new Float64Array(count), ({ startNs }) => startNs)),
    endNs: Times.view(fill(new Float64Array(count), ({ endNs }) => endNs)),
    name: fill(new Uint32Array(count), ({ name }) => name),
    task: fill(new Int32Array(count), ({ task }) => task),
    delayed: fill(new Int32Array(count), ({ delayed }) => delayed),
    waitedNs: fill(new Float64Array(count), ({ waitedNs }) => waitedNs),
    lane: fill(new Int32Array(count), ({ activity }) => activity?.lane ?? -1),
    outcome: fill(new Uint8Array(count), ({ activity }) => activity?.outcome ?? 0),
    detail: fill(new Uint32Array(count), ({ activity }) => activity?.detail ?? 0),
    status: fill(new Uint16Array(count), ({ activity }) => activity?.status ?? 0),
    source: fill(new Uint32Array(count), ({ activity }) => activity?.source ?? 0),
    traceId: fill(new Uint32Array(count), ({ activity }) => activity?.traceId ?? 0),
  };
}
