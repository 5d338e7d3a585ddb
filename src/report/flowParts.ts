// Words the parts of a flow, in the same way for the terminal, the timeline and agents.

import { exactNameOf } from '../analysis/activities/exactName.ts';
import { hasFailedBehindStatus, refusalOf } from '../analysis/activities/operations.ts';
import { streamOf } from '../analysis/activities/streamedResponses.ts';
import { hasFailed } from '../analysis/activities/taskActivities.ts';
import { hasMixedOutcomes, outcomeOfAttempt } from '../analysis/attribution/attempts.ts';
import { commandOfSpan } from '../analysis/attribution/commandFacts.ts';
import { causesOfActivity, handlersOfSend } from '../analysis/attribution/handoffs.ts';
import { tasksOfActivity } from '../analysis/attribution/owners.ts';
import { errorBehind } from '../analysis/errors/errorBehind.ts';
import { errorText } from '../analysis/errors/recordedErrors.ts';
import { extentOfFlow } from '../analysis/flows/flows.ts';
import { takerOf } from '../analysis/flows/flowTree.ts';
import { timeSince, uncaughtErrorOf, whyNoHandler } from '../analysis/flows/openParts.ts';
import type { QueueWait } from '../analysis/flows/queueWaits.ts';
import { queueWaitOf, workDuring } from '../analysis/flows/queueWaits.ts';
import { isQueuedInMulti, isScriptMiss } from '../analysis/services/routineAnswers.ts';
import { threadName } from '../analysis/threadNames.ts';
import { activityCode, functionCodes, ownerCodes, spanCode } from '../model/codes.ts';
import type { Send } from '../model/trace/handoffs.ts';
import { isFailure } from '../model/trace/hasOutcome.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import { sourceLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isUserCall } from '../model/userCode.ts';
import { countOfKind } from '../text/countOfKind.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t, translateCount } from '../text/translate.ts';

/** Below its send, which has the name of the channel, a handler has the name of its function. A job keeps its own if that is anonymous. */
export function titleOfActivity(trace: Trace, span: SpanIndex, isBelowSend: boolean): string {
  const name = exactNameOf(trace, span);
  const command = commandOfSpan(trace).get(span);
  if (command !== undefined) return name.replace(`${command.service} `, '');
  const causes = causesOfActivity(trace, span);
  if (causes.length === 0) return name;

  const { attempt } = causes[0].received;
  const handler = isBelowSend ? functionOfHandler(trace, span) : '';
  // An anonymous function is named after the call that has got it, as in `new Worker(async …)`.
  const isAnonymousJob = trace.spans.kind[span] === spanCode.job && handler.includes('(');
  const title = handler === '' || isAnonymousJob ? name : handler;
  if (causes.length > 1) return t('{0}, batch of {1}', title, formatCount(causes.length));
  const isRepeated = attempt > 1 || (attempt === 1 && outcomeOfAttempt(trace, span) === 'retried');
  if (!isRepeated) return title;
  return isAnonymousJob ? t('attempt {0}', formatCount(attempt)) : t('{0}, attempt {1}', title, formatCount(attempt));
}

/** If the library calls no handler, the function that has taken the item stands in, or else its first call. Empty if there is no name. */
export function functionOfHandler(trace: Trace, span: SpanIndex): string {
  const { tasks, strings } = trace;
  const received = causesOfActivity(trace, span)[0]?.received;
  if (received?.handler) return received.handler;
  const taker = takerOf(trace, span);
  if (taker >= 0) return strings[tasks.name[taker]];
  const call = tasksOfActivity(trace, span).find((task) => functionCodes.has(tasks.kind[task]) && isUserCall(trace, task));
  return call === undefined ? '' : strings[tasks.name[call]];
}

/** `job payments/charge` */
export function titleOfSend({ fact: { handoff, channel, name } }: Send): string {
  const target = [channel, name].filter(Boolean).join('/');
  switch (handoff) {
    case 'job':
      return t('job {0}', target);
    case 'message':
      return t('publish {0}', target);
    case 'rpc':
      return t('call {0}', target);
    case 'event':
      return t('emit {0}', target);
    case 'poolTask':
      return t('pool task {0}', target);
  }
}

/** The service of a command, or else the thread. */
export function whereOf(trace: Trace, span: SpanIndex): string {
  return commandOfSpan(trace).get(span)?.service ?? threadName(trace, trace.spans.thread[span]);
}

/** `202`, `done` or `failed`. Empty for a command that succeeded, or has a routine answer. */
export function resultOf(trace: Trace, span: SpanIndex): string {
  const { spans, strings } = trace;
  if (isScriptMiss(trace, span) || isQueuedInMulti(trace, span)) return '';
  const outcome = outcomeOfAttempt(trace, span);
  if (spans.status[span] > 0 && outcome !== 'unfinished' && !hasFailedBehindStatus(trace, span)) return String(spans.status[span]);
  if (isFailure(spans.kind[span], outcome)) return t('failed');
  if (outcome !== 'succeeded') return t(outcome);
  if (spans.kind[span] === spanCode.command) return '';
  if (refusalOf(trace, span) !== '') return t('refused');
  // A remote call can end with a code that is no failure of its server.
  return (spans.kind[span] === spanCode.rpc && strings[spans.detail[span]]) || t('done');
}

export interface Failure {
  readonly text: string;
  readonly location: SourceLocation | null;
}

/** The error of an activity that failed, also if it was retried. Null if it did not fail, or nothing is known about why. */
export function failureOfActivity(trace: Trace, span: SpanIndex): Failure | null {
  const { spans, strings } = trace;
  const error = ownerCodes.has(spans.kind[span]) ? errorBehind(trace, span) : null;
  if (error !== null) return { text: errorText(error.facts), location: sourceLocation(trace, error.thrownAt) };
  const uncaught = uncaughtErrorOf(trace, span);
  if (uncaught >= 0)
    return {
      text: t('uncaught {0}', strings[trace.events.name[uncaught]]),
      location: sourceLocation(trace, trace.events.source[uncaught]),
    };
  if (isScriptMiss(trace, span)) return null;
  const detail = hasFailed(trace, span) && spans.status[span] === 0 ? strings[spans.detail[span]] : '';
  return detail === '' ? null : { text: detail, location: sourceLocation(trace, spans.source[span]) };
}

/** The wait of a send for its first handler. */
export function waitOfSend(trace: Trace, send: Send): QueueWait | null {
  const [first] = handlersOfSend(trace, send);
  return first === undefined ? null : queueWaitOf(trace, first, send);
}

/** `queued 1.03 s, while 4 other jobs ran`. Empty if there is nothing to say. */
export function describeSend(trace: Trace, send: Send): string {
  const failure = send.settled?.failure ?? '';
  if (failure !== '') return t('failed with {0}', failure);
  const [first] = handlersOfSend(trace, send);
  if (first === undefined) return describeNoHandler(trace, send);
  const wait = waitOfSend(trace, send);
  const isSpared = hasMixedOutcomes(trace, first) && outcomeOfAttempt(trace, first, (cause) => cause.send === send) === 'succeeded';
  return [wait && describeQueueWait(trace, wait), isSpared && t('succeeded, unlike others in its batch')].filter(Boolean).join(' · ');
}

function describeNoHandler(trace: Trace, send: Send): string {
  const reason = whyNoHandler(trace, send);
  if (reason === 'omitted') return t('its handler may be among those that were not recorded');
  if (reason === 'dropped') return t('presumably dropped as a duplicate');
  if (reason === 'replaced') return t('presumably replaced by a later job with the same key');
  const { timeNs, delayNs } = send.fact;
  const waited = formatDuration(timeSince(trace, timeNs));
  const state = reason === 'queued' ? t('presumably still queued after {0}', waited) : t('no known handler after {0}', waited);
  return delayNs > 0 ? t('{0}, with a delay of {1}', state, formatDuration(delayNs)) : state;
}

/** The first line that `isWanted` accepts, or else the first one. A line that opens an object is joined with the following ones. */
export function lineToQuote(lines: readonly string[], isWanted: (line: string) => boolean = () => true): string | undefined {
  const at = Math.max(0, lines.findIndex(isWanted));
  if (!/[{[]$/.test(lines[at] ?? '')) return lines[at];
  const end = lines.findIndex((line, each) => each > at && /^[}\]]/.test(line));
  return lines
    .slice(at, end < 0 ? undefined : end + 1)
    .map((line) => line.trim())
    .join(' ');
}

export function describeQueueWait(trace: Trace, wait: QueueWait): string {
  const duration = formatDuration(wait.toNs - wait.fromNs);
  if (wait.after === 'failure') return t('after {0} of back-off and queue', duration);
  if (wait.after === 'unfinished') return t('started {0} after the unfinished attempt', duration);
  if (wait.waitsForOthers) return t('queued {0}, including the wait for the jobs that it depends on', duration);
  if (wait.delayNs > 0) return t('queued {0}, including a delay of {1}', duration, formatDuration(wait.delayNs));
  const others = describeOthers(trace, wait);
  return others === null ? t('queued {0}', duration) : t('queued {0}, while its consumers worked on {1}', duration, others);
}

/** `4 jobs`; null if no other handler of the channel ran during the wait. */
export function describeOthers(trace: Trace, wait: QueueWait): string | null {
  const { count } = workDuring(trace, wait);
  const [{ received }, further] = causesOfActivity(trace, wait.span);
  if (count === 0) return null;
  return further === undefined ? countOfKind(received.handoff, count) : translateCount(count, 'batch', 'batches');
}

/** Of a request whose flow went on; otherwise empty. */
export function describeResponse(trace: Trace, span: SpanIndex): string {
  const { kind, status, outcome, startNs, endNs } = trace.spans;
  const hasResponded = kind[span] === spanCode.request && status[span] > 0 && outcome[span] !== activityCode.unfinished;
  const extent = extentOfFlow(trace, span);
  const wentOn = hasResponded && (extent.endNs > endNs.at(span) || extent.isQueued);
  return wentOn ? t('responded after {0}', formatDuration(endNs.at(span) - startNs.at(span))) : '';
}

/** Empty unless a command or an operation has a result that looks like a failure, or a command lacks one. */
export function describeRoutineAnswer(trace: Trace, span: SpanIndex): string {
  if (isScriptMiss(trace, span)) return t('script not cached yet');
  return isQueuedInMulti(trace, span) ? t('in MULTI') : refusalOf(trace, span);
}

/** Empty unless the response of a request or an outgoing call was streamed. */
export function describeStream(trace: Trace, span: SpanIndex): string {
  const stream = streamOf(trace, span);
  if (stream === undefined) return '';
  const startNs = trace.spans.startNs.at(span);
  const first = formatDuration(stream.firstNs - startNs);
  const pause = formatDuration(stream.pauseEndNs - stream.pauseStartNs);
  return t('first chunk after {0}, longest pause {1} after {2}', first, pause, formatDuration(stream.pauseStartNs - startNs));
}
