// Says in a few words what matters about a request or test: why it has failed, or what has taken most of its time.

import { type GiveUpMark, giveUpMarksOf } from '../../analysis/abandoned/marks.ts';
import { stallBeforeRequest, stallsOf } from '../../analysis/activities/blockedArrival.ts';
import { streamOf } from '../../analysis/activities/streamedResponses.ts';
import { withoutPauses } from '../../analysis/pausable.ts';
import { timeOfActivities } from '../../analysis/workload/activityTime.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import { awaitedCall, textsOfWait } from '../../layout/calls/labelWaits.ts';
import type { RowCaption } from '../../layout/geometry.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import { spanOf, type TimeWindow } from '../../layout/timeWindow.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { activityCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { actionOfPart } from '../../report/actions.ts';
import { describeStream } from '../../report/flowParts.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { errorCaption } from '../detail/describeErrors.ts';
import { isDetailed } from './listActivities.ts';

interface Part extends TimeWindow {
  readonly text: string;
}

/** `calls`: its outermost ones. O(their waits). */
export function captionOf(index: TraceIndex, span: SpanIndex, calls: readonly TaskIndex[]): RowCaption {
  const { trace } = index;
  const { spans, strings } = trace;
  const bar = { fromNs: spans.startNs.at(span), toNs: endOfSpan(index, span) };
  if (spans.outcome[span] === activityCode.skipped) return { bar, text: '' };
  const stall = stallBeforeRequest(trace, span);
  // The status of a request is in its label.
  const detail = isFailedActivity(trace, span) && spans.status[span] === 0 ? strings[spans.detail[span]] : '';
  const error = detail || errorCaption(trace, span);
  if (stall >= 0) {
    const unreadFromNs = spans.startNs.at(stall);
    const blocked = formatDuration(spans.endNs.at(stall) - unreadFromNs);
    return { bar, unreadFromNs, text: error || t('may have waited up to {0} for the blocked event loop', blocked) };
  }
  if (error !== '') return { bar, text: error };
  const mark = giveUpMarksOf(trace).span.get(span);
  if (mark !== undefined) return { bar: { ...bar, toNs: Math.max(bar.toNs, mark.toNs) }, text: describeMark(mark), part: mark };
  const streamed = streamCaption(index, span);
  const isMostlyStreaming = streamed !== undefined && 2 * (bar.toNs - streamOf(trace, span)!.firstNs) > spanOf(bar);
  if (isMostlyStreaming) return streamed;

  // Code that blocks also lengthens the wait around it, and explains that wait.
  const [blocked] = stallsWithin(index, span, bar).sort(longestFirst);
  const [waited] = calls.flatMap((call) => longestWait(index, call, bar)).sort(longestFirst);
  const isMostlyBlocked = blocked !== undefined && (waited === undefined || 2 * spanOf(blocked) > spanOf(waited));
  const waiting = isMostlyBlocked ? blocked : waited;
  const running = isDetailed(trace) || calls.length > 0 ? largestCode(trace, span) : undefined;
  const part = running ?? waiting;
  return part === undefined ? { bar, text: '' } : { bar, text: part.text, part: { fromNs: part.fromNs, toNs: part.toNs } };
}

/** Undefined unless the largest part of its time is code: its own, or code that has kept its thread busy. */
function largestCode(trace: Trace, span: SpanIndex): Part | undefined {
  const isOpen = trace.spans.outcome[span] === activityCode.unfinished;
  const [largest] = isOpen ? [] : withoutPauses(timeOfActivities(trace, [span]));
  if (largest?.kind !== 'run' && largest?.kind !== 'blocked') return undefined;
  const { fromNs, toNs } = largest.longest;
  return { fromNs, toNs, text: `${actionOfPart(trace, largest).label}  ${formatDuration(largest.ns)}` };
}

/** Undefined unless the response was streamed. The line on the bar is the time of its chunks, and is dashed during their longest pause. */
export function streamCaption(index: TraceIndex, span: SpanIndex): RowCaption | undefined {
  const stream = streamOf(index.trace, span);
  if (stream === undefined) return undefined;
  const { firstNs, pauseStartNs, pauseEndNs } = stream;
  const bar = { fromNs: index.trace.spans.startNs.at(span), toNs: endOfSpan(index, span) };
  const lines = [
    { fromNs: firstNs, toNs: pauseStartNs },
    { fromNs: pauseStartNs, toNs: pauseEndNs, isDashed: true },
    { fromNs: pauseEndNs, toNs: bar.toNs },
  ];
  return { bar, lines, text: describeStream(index.trace, span) };
}

function describeMark(mark: GiveUpMark): string {
  const duration = formatDuration(spanOf(mark));
  switch (mark.kind) {
    case 'timeout':
      return t('timed out; work went on for {0}', duration);
    case 'abort':
      return t('aborted; work went on for {0}', duration);
    case 'disconnect':
      return t('client disconnected; work went on for {0}', duration);
    case 'close':
      return t('connection closed; work went on for {0}', duration);
    case 'expiry':
      return t('expired; work went on for {0}', duration);
    case 'cancel':
      return t('cancelled; work went on for {0}', duration);
    case 'shutdown':
      return t('cut short by the shutdown');
  }
}

function longestFirst(one: TimeWindow, other: TimeWindow): number {
  return spanOf(other) - spanOf(one);
}

/** What a call does after the response is not what the request has waited for. */
function longestWait({ trace }: TraceIndex, call: TaskIndex, bar: TimeWindow): Part[] {
  let longest: (Part & { readonly wait: WaitIndex }) | undefined;
  for (const wait of waitsOf(trace, call)) {
    const within = partOfWait(trace, wait, bar);
    if (spanOf(within) <= (longest === undefined ? 0 : spanOf(longest))) continue;
    const [text] = textsOfWait(trace, wait, 0);
    if (text !== undefined) longest = { ...within, text, wait };
  }
  return longest === undefined ? [] : [innermostWait(trace, longest.wait, longest)];
}

/** Follows the awaited calls for as long as one wait for a further call is most of `outer`: from `route()` to `fetchCover()`. */
function innermostWait(trace: Trace, first: WaitIndex, outer: Part): Part {
  const isLong = (wait: WaitIndex): boolean => 2 * spanOf(partOfWait(trace, wait, outer)) > spanOf(outer);
  // Calls in a deadlock wait for each other. The loop also visits what it adds.
  const chain = new Set([first]);
  let innermost = outer;
  for (const wait of chain) {
    const awaited = trace.waits.awaited[wait];
    const inner = awaited < 0 ? undefined : [...waitsOf(trace, awaited)].find(isLong);
    const call = inner === undefined ? null : awaitedCall(trace, inner);
    if (inner === undefined || call === null) break;
    chain.add(inner);
    // A function that returns the promise of a call waits without an `await`.
    const duration = formatDuration(spanOf(partOfWait(trace, inner, outer)));
    const [text = `await ${call}  ${duration}`] = textsOfWait(trace, inner, 0);
    innermost = { ...partOfWait(trace, inner, outer), text };
  }
  return innermost;
}

function partOfWait({ waits }: Trace, wait: WaitIndex, { fromNs, toNs }: TimeWindow): TimeWindow {
  return { fromNs: Math.max(fromNs, waits.startNs.at(wait)), toNs: Math.min(toNs, waits.endNs.at(wait) || toNs) };
}

function stallsWithin({ trace }: TraceIndex, span: SpanIndex, bar: TimeWindow): Part[] {
  const { thread, startNs, endNs } = trace.spans;
  const stalls = stallsOf(trace)[thread[span]];
  const first = countBefore(stalls.length, (at) => endNs.at(stalls[at]) <= bar.fromNs);
  const end = countBefore(stalls.length, (at) => startNs.at(stalls[at]) < bar.toNs);
  return stalls.slice(first, end).map((stall) => {
    const within = { fromNs: Math.max(bar.fromNs, startNs.at(stall)), toNs: Math.min(bar.toNs, endNs.at(stall) || bar.toNs) };
    return { ...within, text: t('event loop blocked for {0}', formatDuration(spanOf(within))) };
  });
}
