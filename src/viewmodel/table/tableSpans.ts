// Decides which spans are rows of the table.

import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { SpanTable } from '../../model/trace/trace.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import { type TableKind, tableKinds } from '../../protocol/activityTable.ts';

const byCode = spanKinds.map((name) => tableKinds.find((kind) => kind === name));

/** Undefined for a span that is not in the table. */
export function tableKindOf(spans: SpanTable, span: SpanIndex): TableKind | undefined {
  return spans.lane[span] < 0 ? undefined : byCode[spans.kind[span]];
}

export const countActivities: (spans: SpanTable) => Readonly<Record<TableKind, number>> = oncePerTrace((spans: SpanTable) => {
  const counts = Object.fromEntries(tableKinds.map((kind) => [kind, 0])) as Record<TableKind, number>;
  for (let span = 0; span < spans.count; span++) {
    const kind = tableKindOf(spans, span);
    if (kind !== undefined) counts[kind]++;
  }
  return counts;
});
