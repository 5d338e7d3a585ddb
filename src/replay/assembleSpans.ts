// Combines the spans of all threads into one table.

import { Times } from '../model/times.ts';
import type { SpanTable } from '../model/trace.ts';
import type { ThreadPart } from './assembleMetadata.ts';
import { keepIndexes } from './keepIndexes.ts';

/** By thread, then start, except that the spans of an earlier snapshot keep their indexes. O(spans log spans). */
export function assembleSpans(parts: readonly ThreadPart[], indexOf: Map<string, number> = new Map()): SpanTable {
  const found = parts.flatMap(({ spans, replay }, thread) => {
    const byKey = Map.groupBy(spans, ({ kind, startNs }) => `${replay.state.root} ${kind} ${startNs}`);
    const own = [...byKey].flatMap(([key, alike]) => alike.map((span, ordinal) => ({ ...span, thread, key: `${key} ${ordinal}` })));
    return own.sort((a, b) => a.startNs - b.startNs);
  });
  const rows = keepIndexes(found, ({ key }) => indexOf.get(key));
  for (const [index, { key }] of rows.entries()) indexOf.set(key, index);
  return {
    count: rows.length,
    thread: Uint16Array.from(rows, ({ thread }) => thread),
    kind: Uint8Array.from(rows, ({ kind }) => kind),
    startNs: Times.view(Float64Array.from(rows, ({ startNs }) => startNs)),
    endNs: Times.view(Float64Array.from(rows, ({ endNs }) => endNs)),
    name: Uint32Array.from(rows, ({ name }) => name),
    task: Int32Array.from(rows, ({ task }) => task),
    delayed: Int32Array.from(rows, ({ delayed }) => delayed),
    waitedNs: Float64Array.from(rows, ({ waitedNs }) => waitedNs),
    lane: Int32Array.from(rows, ({ activity }) => activity?.lane ?? -1),
    outcome: Uint8Array.from(rows, ({ activity }) => activity?.outcome ?? 0),
    detail: Uint32Array.from(rows, ({ activity }) => activity?.detail ?? 0),
    source: Uint32Array.from(rows, ({ activity }) => activity?.source ?? 0),
  };
}
