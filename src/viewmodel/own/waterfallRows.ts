// Chooses the rows of one activity or command: its work or its whole flow, and below it the threads that have done it.

import { callsOf } from '../../analysis/attribution/commandCalls.ts';
import { commandOfSpan } from '../../analysis/attribution/commandFacts.ts';
import { ownerOfStart } from '../../analysis/attribution/remoteWork.ts';
import { startsOf } from '../../analysis/attribution/startedSpans.ts';
import { type Waterfall, waterfallOf } from '../../analysis/attribution/waterfall.ts';
import { isWatched } from '../../analysis/coverage.ts';
import type { RowItem } from '../../layout/geometry.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { ownerCodes, spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeUnowned } from '../../report/commandOwners.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { describeNoWork } from '../detail/describeWork.ts';
import { spanKindLabel } from '../kindLabels.ts';
import { commandsOfTransaction } from '../table/commandCells.ts';
import { firstShown, rowsOfSendsBefore, summaryRows } from './flowRows.ts';
import { section, threadOfItem, threadRows } from './rowParts.ts';
import { rowOfWork, workRows } from './workRows.ts';

/** One request can start any number of calls, and an answer to the view must have a bounded size. */
const maxRows = 2000;

export function waterfallRows(index: TraceIndex, span: SpanIndex, toggled: readonly number[]): ChosenRows {
  const { trace } = index;
  const first = firstShown(trace, span);
  const { work, messages } = trace.spans.kind[span] === spanCode.command ? aboveCommand(trace, span) : waterfallOf(trace, first);
  const { rows: shown, count } = workRows(index, work, toggled, maxRows);
  const rows = shown.map(
    (row): ChosenRow => (row.kind === 'item' ? { ...row, startsBlock: row.item.kind === 'span' && row.item.index === span } : row),
  );
  const ends = messages.flatMap(({ message }) => [trace.messages.send[message], trace.messages.receive[message]]);
  const threads = new Set([
    ...shown.flatMap((row) => (row.kind === 'item' ? [threadOfItem(index, row.item)] : [])),
    ...ends.filter((event) => event >= 0).map((event) => threadOfEvent(trace, event)),
  ]);
  return {
    rows: [
      {
        kind: 'heading',
        label: first === span ? spanKindLabel(trace.spans.kind[span]) : t('flow'),
        ...noteOn(trace, span, count, shown.length),
      },
      ...rowsOfSendsBefore(index, first, 0),
      ...rows,
      ...summaryRows(trace, first),
      ...transactionRows(index, span),
      { kind: 'heading', label: t('Threads'), note: t('These thread rows also show work for other requests and calls') },
      ...threadRows(threads),
    ],
    messages,
  };
}

function noteOn(trace: Trace, span: SpanIndex, count: number, shown: number): { readonly note?: string } {
  if (shown < count) return { note: t('Showing {0} of {1} rows.', formatCount(shown), formatCount(count)) };
  if (isWatched(trace, span)) return { note: t('At level watch, short calls and fast commands are missing.') };
  const unowned = describeUnowned(trace, span);
  if (unowned !== '') return { note: unowned };
  const isAlone = count === 1 && ownerCodes.has(trace.spans.kind[span]);
  return isAlone ? { note: describeNoWork(trace, span) } : {};
}

/** A command has no work of its own, so it is shown below its request and its call. */
function aboveCommand(trace: Trace, span: SpanIndex): Waterfall {
  const start = startsOf(trace).get(span);
  const owner = start && ownerOfStart(trace, start);
  const command = commandOfSpan(trace).get(span);
  const call = command && callsOf(trace).byCommand.get(command);
  const items: RowItem[] = [];
  if (owner) items.push({ kind: 'span', index: owner.span });
  if (call !== undefined && call.task >= 0) items.push({ kind: 'task', index: call.task });
  const isPresumed = owner?.basis === 'presumed' || call?.basis === 'presumed';
  const own = { item: { kind: 'span', index: span }, depth: items.length, basis: isPresumed ? 'presumed' : 'recorded' } as const;
  return { work: [...items.map((item, depth) => ({ item, depth, basis: 'recorded' }) as const), own], messages: [] };
}

/** The other commands of its transaction, which other calls may have sent. */
function transactionRows(index: TraceIndex, span: SpanIndex): readonly ChosenRow[] {
  const others = commandsOfTransaction(index.trace, span).filter((each) => each !== span);
  const rows = others
    .slice(0, maxRows)
    .map((each) => rowOfWork(index, { item: { kind: 'span', index: each }, depth: 0, basis: 'recorded' }));
  return section(t('Same transaction'), rows, others.length);
}
