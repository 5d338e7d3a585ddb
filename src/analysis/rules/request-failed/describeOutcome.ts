// Words how many requests, jobs or handlers have failed, and how.

import { activityCode, spanCode } from '../../../model/codes.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { spanKinds } from '../../../model/vocabulary.ts';
import { omittedActivities } from '../../activities/omittedRequests.ts';
import { innerOperations } from '../../activities/operations.ts';
import { activitiesOf } from '../../activities/taskActivities.ts';
import { lastAttemptOf } from '../../attribution/handoffs.ts';
import { errorTextWithTable } from '../../errors/errorPath.ts';
import { errorText } from '../../errors/recordedErrors.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import type { Failure } from './failures.ts';

export function nameOf({ spans, strings }: Trace, span: SpanIndex): string {
  return strings[spans.name[span]];
}

/** The status of a response, or the code with which a handler has failed; empty if it has none. */
export function resultOf({ spans, strings }: Trace, span: SpanIndex): string {
  return spans.kind[span] === spanCode.request ? String(spans.status[span]) : strings[spans.detail[span]];
}

/** The attempts of a job count once. */
export function countOf(trace: Trace, spans: readonly SpanIndex[]): number {
  return new Set(spans.map((span) => lastAttemptOf(trace, span))).size;
}

export function describeOutcome(trace: Trace, alike: readonly Failure[]): TranslatableText {
  const [{ span, fate }] = alike;
  const subject = describeSubject(trace, alike);
  const error = describeError(alike);
  if (trace.spans.kind[span] === spanCode.request) return describeResponse(trace, span, subject, error);

  const failure = describeFailure(subject, codeOf(trace, alike[0]), error);
  if (fate === 'recovered') return translatableText('{0}. A later attempt succeeded.', failure);
  return fate === 'open' ? translatableText('{0}. The trace ends before the result of the next attempt.', failure) : failure;
}

export function describeRest(trace: Trace, rest: readonly Failure[]): TranslatableText {
  const [{ span, error }] = rest;
  const example = error === null ? resultOf(trace, span) : errorTextWithTable(error.facts);
  return translatableText('{0} failed in other ways, such as with {1}', describeSubject(trace, rest), example);
}

/** The result of a handler is the class of its error, unless its protocol has a code. */
function codeOf(trace: Trace, { span, error }: Failure): string {
  const result = resultOf(trace, span);
  return error !== null && errorText(error.facts).startsWith(result) ? '' : result;
}

function describeError(alike: readonly Failure[]): TextValue | null {
  const [{ error }] = alike;
  if (error === null) return null;
  const example = errorTextWithTable(error.facts);
  const isSame = alike.every((each) => each.error?.facts.text === error.facts.text);
  return isSame ? example : translatableText('errors such as {0}', example);
}

function describeResponse(trace: Trace, request: SpanIndex, subject: TextValue, error: TextValue | null): TranslatableText {
  const status = resultOf(trace, request);
  if (error === null) return translatableText('{0} responded with {1}. No error is known to have caused that.', subject, status);
  if (trace.spans.outcome[request] === activityCode.failed) return translatableText('{0} responded with {1}: {2}', subject, status, error);
  return translatableText('{0} ended without a complete response: {1}', subject, error);
}

function describeFailure(subject: TextValue, code: string, error: TextValue | null): TranslatableText {
  const failed = code === '' ? translatableText('{0} failed', subject) : translatableText('{0} failed with {1}', subject, code);
  return error === null ? translatableText('{0}, and no error is known', failed) : translatableText('{0}: {1}', failed, error);
}

const totalsByName = oncePerTrace((trace) => {
  const served = [...activitiesOf(trace).flat(), ...innerOperations(trace)];
  const byName = Map.groupBy(served, (span) => `${trace.spans.kind[span]} ${trace.spans.name[span]}`);
  return new Map(Array.from(byName, ([key, own]) => [key, countOf(trace, own)]));
});

/** `12 of 600 POST /checkout/:id`, or `1 of 13 jobs pay/charge`. All failures have one kind. */
function describeSubject(trace: Trace, alike: readonly Failure[]): TextValue {
  const spans = alike.map(({ span }) => span);
  const kind = trace.spans.kind[spans[0]];
  const name = nameOf(trace, spans[0]);
  const count = { count: countOf(trace, spans) };
  const names = new Set(spans.map((span) => nameOf(trace, span))).size;
  if (names > 1 && kind === spanCode.request)
    return translatableText('{0} requests to {1} routes, such as {2},', count, { count: names }, name);
  if (names > 1 && kind === spanCode.operation) return translatableText('{0} operations, such as the {1},', count, name);
  if (names > 1) return translatableText('{0} handlers, such as the one for {1},', count, name);

  const plural = pluralOf(kind, name);
  const omitted = omittedActivities(trace, spanKinds[kind]);
  if (omitted.failed > 0) return translatableText('At least {0} {1}', count, plural);
  // The activities without a record have no name.
  if (omitted.count > 0) return translatableText('{0} {1}', count, plural);
  const total = totalsByName(trace).get(`${kind} ${trace.spans.name[spans[0]]}`)!;
  return total === 1 ? singularOf(kind, name) : translatableText('{0} of {1} {2}', count, { count: total }, plural);
}

function singularOf(kind: number, name: string): TextValue {
  if (kind === spanCode.request) return name;
  if (kind === spanCode.operation) return translatableText('The {0}', name);
  return kind === spanCode.job ? translatableText('The job {0}', name) : translatableText('The handler of {0}', name);
}

function pluralOf(kind: number, name: string): TextValue {
  if (kind === spanCode.request) return name;
  if (kind === spanCode.operation) return translatableText('calls of the {0}', name);
  return kind === spanCode.job ? translatableText('jobs {0}', name) : translatableText('handlers of {0}', name);
}
