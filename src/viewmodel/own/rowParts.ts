// The parts of which the own lanes of an item are made: rows of one call or activity, of threads, and sections.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import type { RowItem } from '../../layout/geometry.ts';
import type { ChosenRow } from '../../layout/rows/ownRows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { spanCode } from '../../model/codes.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { taskTitle } from '../labels.ts';

export type ItemRow = Extract<ChosenRow, { kind: 'item' }>;
export type SendRow = Extract<ChosenRow, { kind: 'send' }>;

/** Deeper indentation would leave no room for names. */
const maxLevel = 6;

export function itemRow(index: TraceIndex, item: RowItem, depth: number, facts: string): ItemRow {
  const { trace } = index;
  const location = item.kind === 'task' ? sourceLocation(trace, trace.tasks.source[item.index]) : null;
  return {
    kind: 'item',
    item,
    label: item.kind === 'task' ? taskTitle(index, item.index) : shortNameOf(trace, item.index),
    level: Math.min(depth, maxLevel),
    facts,
    ...(location && { location: shortLocation(location) }),
  };
}

/** The bar of an outgoing call has its host, for which the label has no room. */
function shortNameOf(trace: Trace, span: SpanIndex): string {
  const name = exactNameOf(trace, span);
  return trace.spans.kind[span] === spanCode.outgoing ? `→ ${name.replace(/ [^/]+\//, ' /')}` : name;
}

export function threadOfItem({ trace }: TraceIndex, { kind, index }: RowItem): ThreadIndex {
  return kind === 'task' ? trace.tasks.thread[index] : trace.spans.thread[index];
}

/** Nothing if there are no rows. `count`: how many there would be without a limit. */
export function section(label: string, rows: readonly ChosenRow[], count: number, note?: string): readonly ChosenRow[] {
  const facts = rows.length < count ? t('{0} of {1}', formatCount(rows.length), formatCount(count)) : formatCount(count);
  return rows.length === 0 ? [] : [{ kind: 'heading', label, facts, ...(note && { note }) }, ...rows];
}

export function threadRows(threads: Iterable<ThreadIndex>): readonly ChosenRow[] {
  return [...threads].sort((a, b) => a - b).map((thread) => ({ kind: 'thread', thread }));
}

export function withBasis({ basis }: { readonly basis: Basis }, duration: string): string {
  return basis === 'presumed' ? `${t('presumed')} · ${duration}` : duration;
}
