// Filters and sorts the table of requests, tests, outgoing calls and commands, and returns pages of it.

import { omittedRequests } from '../../analysis/activities/omittedRequests.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { SpanTable, Trace } from '../../model/trace/trace.ts';
import type { ActivityPage, ActivityQuery, ActivityRow, TableColumn } from '../../protocol/activityTable.ts';
import { describeOmittedHandlers } from '../../report/activityCounts.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { containsAll, isInFile, matchLanes } from '../search/matchNames.ts';
import { limitsDuration, parseQuery, type Query } from '../search/parseQuery.ts';
import { columns, durationOf, lineOf } from './cells.ts';
import { tableKindOf } from './tableSpans.ts';

const columnIds = Object.keys(columns) as TableColumn[];
const textColumns = columnIds.filter((id) => columns[id].time === undefined);

/** The table of one view. What it has computed stays valid until the trace has another table of spans. */
export class ActivityTable {
  #spans: SpanTable | undefined;
  /** All rows by each column that was sorted, ascending. */
  readonly #orders = new Map<TableColumn, readonly SpanIndex[]>();
  /** By span: the words that the filter searches. */
  #texts: string[] = [];
  #last: { readonly key: string; readonly rows: readonly SpanIndex[] } | undefined;

  /** O(rows log rows) for a new order, O(rows) for a new filter, and otherwise O(count). */
  page(index: TraceIndex, query: ActivityQuery, first: number, count: number): ActivityPage {
    if (this.#spans !== index.trace.spans) {
      [this.#spans, this.#texts, this.#last] = [index.trace.spans, [], undefined];
      this.#orders.clear();
    }
    const filter = parseQuery(query.filter);
    if (typeof filter === 'string') return { total: 0, rows: [], note: filter };
    const key = JSON.stringify(query);
    if (this.#last?.key !== key) this.#last = { key, rows: this.#select(index, query, filter) };
    const { rows } = this.#last;
    return { total: rows.length, rows: rows.slice(first, first + count).map((span) => rowOf(index, span)), note: noteOn(index.trace) };
  }

  #select(index: TraceIndex, { kind, onlyFailed, sort, isDescending }: ActivityQuery, filter: Query): readonly SpanIndex[] {
    const { trace } = index;
    const lanes = matchLanes(trace.lanes, filter.lanes);
    const rows = this.#order(index, sort).filter(
      (span) =>
        (kind === null || tableKindOf(trace.spans, span) === kind) &&
        (!onlyFailed || isFailedActivity(trace, span)) &&
        lanes[trace.spans.lane[span]] === 1 &&
        hasDuration(index, span, filter) &&
        (filter.words.length === 0 || containsAll(this.#textOf(index, span), filter.words)) &&
        isAtLine(trace, span, filter),
    );
    return isDescending ? rows.reverse() : rows;
  }

  #textOf(index: TraceIndex, span: SpanIndex): string {
    const { spans, strings } = index.trace;
    if (this.#texts.length === 0) this.#texts = new Array(spans.count);
    this.#texts[span] ??= [
      ...textColumns.map((id) => columns[id].cell(index, span).text),
      strings[spans.name[span]],
      strings[spans.traceId[span]],
    ]
      .join('\n')
      .toLowerCase();
    return this.#texts[span];
  }

  /** Equal rows are in the order of their starts. */
  #order(index: TraceIndex, column: TableColumn): readonly SpanIndex[] {
    return entryOf(this.#orders, column, () => {
      const { spans } = index.trace;
      const rows =
        column === 'start'
          ? Array.from({ length: spans.count }, (_, span) => span).filter((span) => tableKindOf(spans, span))
          : this.#order(index, 'start');
      const { cell, time } = columns[column];
      const keys = rows.map((span) => time?.(index, span) ?? naturalKey(cell(index, span).text));
      return [...rows.keys()].sort((a, b) => (keys[a] < keys[b] ? -1 : Number(keys[a] > keys[b]))).map((at) => rows[at]);
    });
  }
}

/** Puts `/orders/2` before `/orders/12`, by writing the length of each number before it. */
function naturalKey(text: string): string {
  return text.toLowerCase().replace(/\d+/g, (digits) => String(digits.length).padStart(2, '0') + digits);
}

function hasDuration(index: TraceIndex, span: SpanIndex, filter: Query): boolean {
  const ns = limitsDuration(filter) ? durationOf(index, span) : 0;
  return ns >= filter.minNs && Math.floor(ns) <= filter.maxNs;
}

function isAtLine(trace: Trace, span: SpanIndex, { location }: Query): boolean {
  if (location === null) return true;
  const own = lineOf(trace, span);
  return own?.line === location.line && isInFile(own.file, location.file);
}

function rowOf(index: TraceIndex, span: SpanIndex): ActivityRow {
  const { trace } = index;
  return {
    span,
    cells: Object.fromEntries(columnIds.map((id) => [id, columns[id].cell(index, span)])) as ActivityRow['cells'],
    hasFailed: isFailedActivity(trace, span),
    fromNs: trace.spans.startNs.at(span),
    toNs: endOfSpan(index, span),
    hue: index.hueOfLane[trace.spans.lane[span]],
  };
}

function noteOn(trace: Trace): string {
  const omitted = omittedRequests(trace).count;
  return [
    trace.header.excerpt !== null && t('Only the loaded part of the run is listed.'),
    !traceHas(trace, 'no gaps') && t('The recording has gaps.'),
    omitted > 0 && t('Under heavy load, {0} more requests were counted but not recorded.', formatCount(omitted)),
    describeOmittedHandlers(trace),
    !traceHas(trace, 'level full') && t('At level watch, short calls and fast commands are missing.'),
  ]
    .filter(Boolean)
    .join(' ');
}
