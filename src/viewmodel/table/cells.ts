// The cells of the table of requests, tests, outgoing calls and commands.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { callsOf } from '../../analysis/attribution/commandCalls.ts';
import { commandOfSpan } from '../../analysis/attribution/commandFacts.ts';
import { tasksOfActivity } from '../../analysis/attribution/owners.ts';
import { callerOf } from '../../analysis/calls/outgoingCalls.ts';
import { lineOfCommand } from '../../analysis/databases/describeCommands.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { unheldTime } from '../../analysis/time/heldTime.ts';
import { blockedArrivalOf } from '../../analysis/workload/blockedArrival.ts';
import { outcomeLabel } from '../../layout/activityRows.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { activityCode, spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import type { TableColumn } from '../../protocol/activityTable.ts';
import type { Phrase } from '../../protocol/selection.ts';
import { formatDuration, formatInstant } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { spanKindLabel } from '../kindLabels.ts';
import { taskPhrase } from '../labels.ts';
import { connectionCell, transactionCell } from './commandCells.ts';

interface ColumnTraits {
  cell(index: TraceIndex, span: SpanIndex): Phrase;
  /** Set for a column of times, which is sorted by this number, and not searched for words. */
  time?(index: TraceIndex, span: SpanIndex): Nanoseconds;
}

export const columns: Readonly<Record<TableColumn, ColumnTraits>> = {
  name: { cell: ({ trace }, span) => ({ text: exactNameOf(trace, span) }) },
  kind: { cell: ({ trace }, span) => ({ text: spanKindLabel(trace.spans.kind[span]) }) },
  status: { cell: ({ trace }, span) => ({ text: statusOf(trace, span) }) },
  duration: { cell: (index, span) => ({ text: durationText(index, span) }), time: durationOf },
  line: { cell: ({ trace }, span) => linkTo(lineOf(trace, span)) },
  call: { cell: callCell },
  connection: { cell: ({ trace }, span) => connectionCell(trace, span) },
  transaction: { cell: ({ trace }, span) => transactionCell(trace, span) },
  thread: { cell: ({ trace }, span) => ({ text: threadName(trace, trace.spans.thread[span]) }) },
  start: {
    cell: ({ trace }, span) => ({ text: formatInstant(trace.spans.startNs.at(span)) }),
    time: ({ trace }, span) => trace.spans.startNs.at(span),
  },
};

/** As in the details, without the time in which a debugger held its thread. */
export function durationOf(index: TraceIndex, span: SpanIndex): Nanoseconds {
  const { spans } = index.trace;
  return unheldTime(index.trace, spans.thread[span], spans.startNs.at(span), endOfSpan(index, span));
}

/** A request that may have arrived while the event loop was blocked has taken at least that long for its client. */
export function durationText(index: TraceIndex, span: SpanIndex): string {
  const duration = formatDuration(durationOf(index, span));
  return blockedArrivalOf(index.trace, span) === null ? duration : `≥ ${duration}`;
}

/** `200`, `200, unfinished` or `failed, ECONNREFUSED`. */
export function statusOf(trace: Trace, span: SpanIndex): string {
  const { spans, strings } = trace;
  const [status, outcome] = [spans.status[span], spans.outcome[span]];
  const hasEnded = outcome === activityCode.succeeded || (outcome === activityCode.failed && status >= 400);
  if (status > 0) return hasEnded ? String(status) : `${status}, ${outcomeLabel(trace, span)}`;
  return [outcomeLabel(trace, span), strings[spans.detail[span]]].filter(Boolean).join(', ');
}

/** The line that has sent a call or command. For a request or test: the function of its longest call, or else its handler or error. */
export function lineOf(trace: Trace, span: SpanIndex): SourceLocation | null {
  const { spans, tasks } = trace;
  if (spans.kind[span] === spanCode.outgoing) return callerOf(trace, span).location;
  const command = commandOfSpan(trace).get(span);
  if (command !== undefined) return lineOfCommand(trace, command);
  let [source, longestNs] = [spans.source[span], -1];
  for (const task of tasksOfActivity(trace, span)) {
    // Work that goes on after the response is not what the request took.
    const ns = Math.min(taskEnd(trace, task), spans.endNs.at(span) || Infinity) - tasks.createdNs.at(task);
    if (ns > longestNs && isUserCall(trace, task)) [source, longestNs] = [tasks.source[task], ns];
  }
  return sourceLocation(trace, source);
}

function linkTo(source: SourceLocation | null): Phrase {
  return source === null ? { text: '' } : { text: shortLocation(source), source };
}

function callCell(index: TraceIndex, span: SpanIndex): Phrase {
  const command = commandOfSpan(index.trace).get(span);
  if (command === undefined) return { text: '' };
  const call = callsOf(index.trace).byCommand.get(command);
  if (call === undefined) return { text: t('unknown') };
  const phrase = taskPhrase(index, call.task);
  return call.basis === 'recorded' ? phrase : { ...phrase, text: `${phrase.text} (${t('presumed')})` };
}
