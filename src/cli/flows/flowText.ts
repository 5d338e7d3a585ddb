// Prints flows: as a list with a line for each, and as trees.

import { endOfActivity } from '../../analysis/activities/endOfActivity.ts';
import { routeOfRequest } from '../../analysis/activities/operations.ts';
import { handlersOfSend, sendsOf } from '../../analysis/attribution/handoffs.ts';
import { countUnownedDuring } from '../../analysis/attribution/missingCommands.ts';
import { timeOfRepeats } from '../../analysis/attribution/repeats.ts';
import { durationOfFlow, flowsOf } from '../../analysis/flows/flows.ts';
import type { FlowPart } from '../../analysis/flows/flowTree.ts';
import { outputOfActivity, partsOfFlow, placeOfActivity, sendsBefore } from '../../analysis/flows/flowTree.ts';
import { queueWaitOf } from '../../analysis/flows/queueWaits.ts';
import { servedCodes, spanCode } from '../../model/codes.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeSharing, methodOfCommand } from '../../report/commandOwners.ts';
import {
  describeQueueWait,
  describeResponse,
  describeRoutineAnswer,
  describeSend,
  describeStream,
  failureOfActivity,
  lineToQuote,
  resultOf,
  titleOfActivity,
  titleOfSend,
  whereOf,
} from '../../report/flowParts.ts';
import { describeCutOff, describeFurther, remarksOnFlow, resultOfFlow, titleOfFlow } from '../../report/flowState.ts';
import { sentencesOnFlow } from '../../report/flowSummary.ts';
import { describeRepeats, nameOfRepeats, titleOfRepeats } from '../../report/repeats.ts';
import { formatDuration, formatQuantity } from '../../text/format.ts';
import { cutEnd, printable, widthOf } from '../terminal/printable.ts';
import type { TextStyle } from '../terminal/style.ts';
import { formatLocation, moreLines, wrap } from '../terminal/style.ts';
import type { Column } from '../terminal/table.ts';
import { tableLines } from '../terminal/table.ts';
import { createMatcher } from './flowReport.ts';
import { hasExactPlace, withRepeatsJoined } from './repeatedParts.ts';

type Cells = readonly [title: string, where: string, result: string, time: string, remarks: string];

const maxListed = 20;
/** Deeper parts are not indented further, so that the lines of a long chain of jobs do not grow. */
const maxIndent = 16;
const maxQuoted = 60;

const columns: readonly Column[] = [
  { title: 'Flow', align: 'left', cut: 'end' },
  { title: 'Where', align: 'left', cut: 'end' },
  { title: 'Result', align: 'left' },
  { title: 'Time', align: 'right' },
];

/** The first flows, with what stands out in each. */
export function flowList(trace: Trace, flows: readonly SpanIndex[], style: TextStyle): readonly string[] {
  const rows = flows.slice(0, maxListed).map((span) => listCells(trace, span, style));
  return [...alignedLines(rows, style), ...moreLines(flows.length - maxListed, style)];
}

/** `match`: of the lines that an activity printed, one that contains it is quoted. */
export function flowTree(trace: Trace, span: SpanIndex, style: TextStyle, match = '', maxParts: number = Infinity): readonly string[] {
  const parts = partsOfFlow(trace, span);
  const contains = createMatcher(match);
  const groups = withRepeatsJoined(trace, parts);
  const prefixes = prefixesOf(groups.map(([first]) => first!));
  const before = sendsBefore(trace, span).map((send) => sendCells(trace, send, 'recorded', style));
  const rows = groups.slice(0, maxParts).map((group, at): Cells => {
    const [title, ...rest] = cellsOfGroup(trace, group, style, contains);
    const below = at === 0 ? '└ ' : '  ';
    return [`${before.length === 0 ? '' : below}${prefixes[at]}${title}`, ...rest];
  });
  const summary = sentencesOnFlow(trace, parts).join(' ');
  return [
    ...alignedLines([...before, ...rows], style),
    ...moreLines(groups.length - maxParts, style),
    ...(summary === '' ? [] : ['', ...wrap(printable(summary), style.width)]),
  ];
}

export function describeNoFlows(trace: Trace, match: string | undefined): string {
  const count = flowsOf(trace).length;
  if (match === undefined || count === 0) return 'The trace has no request, job, handler or test.';
  return printable(`No name or printed line contains "${match}" in ${formatQuantity(count, 'flow')}.`);
}

function listCells(trace: Trace, span: SpanIndex, style: TextStyle): Cells {
  const activities = partsOfFlow(trace, span).flatMap(({ item }) => (item.kind === 'span' ? [item.index] : []));
  const further = activities.slice(1).filter((each) => servedCodes.has(trace.spans.kind[each]!));
  const operations = activities.filter((each) => trace.spans.kind[each] === spanCode.operation);
  const failed = [...operations, span, ...further].findLast((each) => failureOfActivity(trace, each) !== null);
  const remarks = [
    describeResponse(trace, span),
    describeFurther(trace, span, further),
    ...remarksOnFlow(trace, span),
    failed === undefined ? '' : describeFailure(trace, failed, style),
    quote(lineToQuote(activities.flatMap((each) => outputOfActivity(trace, each)))),
  ];
  return [
    titleOfFlow(trace, span),
    whereOf(trace, span),
    resultOfFlow(trace, span),
    formatDuration(durationOfFlow(trace, span)),
    joinRemarks(remarks),
  ];
}

function cellsOfGroup(trace: Trace, group: readonly FlowPart[], style: TextStyle, contains: (line: string) => boolean): Cells {
  const first = group[0]!;
  if (first.item.kind === 'send') return sendCells(trace, sendsOf(trace)[first.item.index]!, first.basis, style);
  if (group.length === 1) return activityCells(trace, first, style, contains);

  const spans = group.map(({ item }) => item.index);
  const [, where, result, , remarks] = activityCells(
    trace,
    group.find(({ item }) => hasExactPlace(trace, item.index)) ?? first,
    style,
    contains,
  );
  const places = new Set(
    spans.filter((span) => hasExactPlace(trace, span)).map((span) => formatLocation(placeOfActivity(trace, span), style)),
  );
  const time = timeOfRepeats(trace, spans);
  const title = titleOfRepeats(spans.length, nameOfRepeats(trace, first.item.index));
  return [
    title,
    where,
    result,
    formatDuration(time.ns),
    joinRemarks([describeRepeats(time), remarks, places.size > 1 ? 'and other lines' : '']),
  ];
}

function activityCells(trace: Trace, part: FlowPart, style: TextStyle, contains: (line: string) => boolean): Cells {
  const span = part.item.index;
  const isFirst = part.parent === null;
  const wait = queueWaitOf(trace, span, part.send);
  // The send above it has the wait of its first handler.
  const send = isFirst ? sendsBefore(trace, span)[0] : part.send;
  const hasOwnWait = wait !== null && (send === undefined || handlersOfSend(trace, send)[0] !== span);
  const output = outputOfActivity(trace, span);
  const failure = describeFailure(trace, span, style);
  const route = routeOfRequest(trace, span);
  const remarks = [
    part.basis === 'presumed' ? 'presumed' : '',
    route === trace.strings[trace.spans.name[span]!] ? '' : route,
    isFirst ? describeResponse(trace, span) : '',
    hasOwnWait ? describeQueueWait(trace, wait) : '',
    failure || describeCutOff(trace, span),
    describeRoutineAnswer(trace, span),
    describeStream(trace, span),
    describeSharing(trace, span),
    !isFirst && countUnownedDuring(trace, span) > 0 ? 'commands can be missing' : '',
    quote(lineToQuote(output, contains)),
    methodOfCommand(trace, span),
    failure === '' ? formatLocation(placeOfActivity(trace, span), style) : '',
  ];
  const ns = isFirst ? durationOfFlow(trace, span) : endOfActivity(trace, span) - trace.spans.startNs.at(span);
  const title = titleOfActivity(trace, span, part.send !== undefined);
  return [title, whereOf(trace, span), resultOf(trace, span), formatDuration(ns), joinRemarks(remarks)];
}

function sendCells(trace: Trace, send: Send, basis: Basis, style: TextStyle): Cells {
  const place = formatLocation(sourceLocation(trace, send.fact.source), style);
  return [
    titleOfSend(send),
    send.fact.library,
    '',
    '',
    joinRemarks([basis === 'presumed' ? 'presumed' : '', describeSend(trace, send), place]),
  ];
}

function describeFailure(trace: Trace, span: SpanIndex, style: TextStyle): string {
  const failure = failureOfActivity(trace, span);
  return failure === null ? '' : `${failure.text}  ${formatLocation(failure.location, style)}`.trimEnd();
}

function quote(line: string | undefined): string {
  return line === undefined ? '' : `"${cutEnd(line, maxQuoted)}"`;
}

function joinRemarks(remarks: readonly string[]): string {
  return remarks.filter(Boolean).join(' · ');
}

/** By part: the lines that connect it with its parent. */
function prefixesOf(parts: readonly FlowPart[]): readonly string[] {
  const lastChildren = new Map(parts.map((part) => [part.parent, part]));
  const indents = new Map<FlowPart | null, string>();
  return parts.map((part) => {
    const above = indents.get(part.parent);
    const isLast = lastChildren.get(part.parent) === part;
    if (above === undefined) {
      indents.set(part, '');
      return '';
    }
    indents.set(part, part.depth < maxIndent ? `${above}${isLast ? '  ' : '│ '}` : above);
    return `${above}${isLast ? '└' : '├'} ${part.depth > maxIndent ? `(${part.depth}) ` : ''}`;
  });
}

/** The remarks are not cut, because they have errors and lines. */
function alignedLines(rows: readonly Cells[], { width, colors }: TextStyle): readonly string[] {
  const cells = rows.map((row) => row.slice(0, columns.length).map(printable));
  const [titles, ...lines] = tableLines(columns, cells, width);
  const paint = (line: string, [, , result]: Cells): string => (result === 'failed' ? colors.bad(line) : line);
  const withRemarks = (line: string, remarks: string): string =>
    remarks === '' ? line : `${line}${' '.repeat(Math.max(0, widthOf(titles!) - widthOf(line)))}  ${printable(remarks)}`;
  return [colors.dim(titles!), ...lines.map((line, at) => paint(withRemarks(line, rows[at]![4]), rows[at]!))];
}
