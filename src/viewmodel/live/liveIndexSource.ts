// Answers the queries of a view for a live trace: frequent ones from the live index, others from the completely assembled trace.

import { layoutRows, type RowLayout } from '../../layout/rows.ts';
import { layoutTile } from '../../layout/tile.ts';
import { forwardSource } from '../../protocol/forward.ts';
import type { Selection, TimelineSource } from '../../protocol/timelineSource.ts';
import { toTimelinePosition } from '../locate.ts';
import { minimapOf } from '../minimap.ts';
import { type Counts, overviewOf } from '../overview.ts';
import type { FullTrace } from './fullTrace.ts';
import type { IndexUpdate } from './liveIndex/liveIndex.ts';
import { mapSelections } from './selections.ts';

/**
 * Selections contain stable ids, except for lanes, which are indexes of this update.
 * @param fullTraceFor - returns a complete trace that is at least as recent as this update, O(size of the trace). For a query about one
 * selection, it may be an older trace that contains the selection.
 */
export function createLiveIndexSource(
  update: IndexUpdate,
  counts: Counts,
  damage: string | null,
  firstGeneration: number,
  fullTraceFor: (selection: Selection | null) => FullTrace,
): TimelineSource {
  const { index, auxiliary } = update;
  const { lanes, header } = index.metadata;
  let layout: RowLayout | null = null;
  let generation = firstGeneration;

  const currentLayout = (): RowLayout => {
    layout ??= layoutRows(index, { toggled: [], oneTaskPerRow: [], hideIdle: false });
    return layout;
  };
  const find = (trace: FullTrace, selection: Selection): Selection => {
    const found = trace.find(selection, lanes);
    if (found === null) throw new Error(`${selection.kind} ${selection.index} is not in this trace`);
    return found;
  };
  const queryFullTrace = async <Result>(selection: Selection | null, query: (trace: FullTrace) => Promise<Result>): Promise<Result> => {
    const trace = fullTraceFor(selection);
    return mapSelections(await query(trace), (found) => trace.toIds(found, lanes));
  };

  return {
    ...forwardSource((call) => queryFullTrace(null, (trace) => call(trace.source))),
    whenComplete: async () => null,
    load: async () => null,
    overview: async () => overviewOf(index.metadata, counts, damage),
    async rows(rowOptions) {
      layout = layoutRows(index, rowOptions);
      generation++;
      return { generation, rows: layout.rows };
    },
    async tile(request) {
      // While this view is paused and another one continues, the index already has newer data: hide it.
      const toNs = update.isNewest() ? request.toNs : Math.min(request.toNs, header.durationNs);
      const tile = layoutTile(index, currentLayout(), { ...request, toNs });
      const { spans, arrows } = tile;
      return {
        ...tile,
        request,
        spans: { ...spans, span: spans.span.map((span) => auxiliary.spanIds[span]) },
        arrows: { ...arrows, message: arrows.message.map((message) => auxiliary.messageIds[message]) },
      };
    },
    minimap: async (columns) => minimapOf(index, columns),
    detail: (selection) =>
      queryFullTrace(selection, async (trace) => {
        const detail = await trace.source.detail(find(trace, selection));
        return { ...detail, messages: detail.messages.map((message) => trace.toIds({ kind: 'message', index: message }, lanes).index) };
      }),
    async locate(selection) {
      const trace = fullTraceFor(selection);
      const { anchor, time } = trace.rowAnchorOf(find(trace, selection), lanes);
      return toTimelinePosition(index, currentLayout(), anchor, time);
    },
    neighbor: (selection, direction) => queryFullTrace(selection, (trace) => trace.source.neighbor(find(trace, selection), direction)),
    findings: () => queryFullTrace(null, async ({ findings }) => findings.list()),
  };
}
