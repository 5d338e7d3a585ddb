// The rule `request-failed`: requests that got a status of 500 or above, or lost their response to an error.

import { activityCode, spanCode } from '../../../model/codes.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { omittedRequests } from '../../activities/omittedRequests.ts';
import { activitiesOf } from '../../activities/taskActivities.ts';
import { callerOf } from '../../calls/outgoingCalls.ts';
import { causesOfError, deedsOfError, errorTextWithTable, pathOfError } from '../../errors/errorPath.ts';
import { errorText } from '../../errors/recordedErrors.ts';
import { type Evidence, type Finding, findingId } from '../../findings/finding.ts';
import { isProvokedByHook, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { findFailedCalls } from './failedCalls.ts';
import { type Failure, findFailures } from './failures.ts';

export const requestFailed: Rule = {
  name: 'request-failed',
  question: 'Why did this request fail?',
  help: [
    'A server responded with a status of 500 or above, or closed the connection after an error. The finding has the class, code and message of the error, and is at the line that threw it. Its related locations show the causes, and the calls that the error passed. A status below 500 is no finding.',
    'An error counts only if your code left it to the framework, or if the code that caught it set the status. Otherwise the finding says that no error is known. The details of the request also list the errors that were handled.',
    'Errors of one class and code from one line are one finding. If a request failed right after its call to another traced server had failed, the finding shows the first error, and lists the calling request as a related location.',
    'An outgoing call outside of any request or test is reported if its last attempt got such a status from a server that is not traced. A call without a response throws an error instead, which is no finding if your code handles it.',
    'The finding is information if a passing test provoked it. See [Why did this respond with 500?](../how-to/a-request-failed.md)',
  ].join('\n\n'),
  severity: 'warning',
  suggestion: null,
  find(trace) {
    const failures = findFailures(trace);
    const failed = new Set(failures.map(({ span }) => span));
    const callers = Map.groupBy(failures, ({ calledRequest }) => calledRequest);
    const first = failures.filter(({ calledRequest }) => !failed.has(calledRequest));
    const groups = Map.groupBy(first, (failure) => idOf(trace, failure));
    const ofRequests = Array.from(groups, ([id, alike]) => describeFailures(trace, id, alike, callers));
    return [...ofRequests, ...findFailedCalls(trace)].sort((a, b) => b.count - a.count);
  },
};

type Callers = ReadonlyMap<SpanIndex, readonly Failure[]>;

/** A message often has an id, so it doesn't tell errors apart. */
function idOf(trace: Trace, failure: Failure): string {
  const { span, error } = failure;
  if (error === null) return findingId('requestFailed', null, `${routeOf(trace, span)} ${trace.spans.status[span]}`);
  return findingId('requestFailed', locationOf(trace, failure), `${error.facts.className} ${error.facts.errorCode}`);
}

function describeFailures(trace: Trace, id: string, all: readonly Failure[], callers: Callers): Found {
  const unexpected = all.filter(({ span }) => !isProvoked(trace, span));
  const alike = unexpected.length > 0 ? unexpected : all;
  const [first] = alike;
  const { error } = first;
  const later = laterFailures(alike, callers);
  return {
    id,
    severity: unexpected.length > 0 ? 'warning' : 'information',
    name: routeOf(trace, first.span),
    location: locationOf(trace, first),
    count: alike.length,
    evidence: [...alike, ...later].map(({ span }): Evidence => ({ kind: 'span', index: span })),
    message: describeOutcome(trace, first, describeRequests(trace, alike)),
    ...(error !== null && { errorSteps: deedsOfError(trace, error) }),
    related: [
      ...(error === null ? [] : [...causesOfError(trace, error), ...pathOfError(trace, error)]),
      ...describeFailedCall(trace, first),
      ...describeCallers(trace, later),
    ],
  };
}

function isProvoked(trace: Trace, span: SpanIndex): boolean {
  const { thread, startNs } = trace.spans;
  return isProvokedByTest(trace, thread[span], startNs.at(span)) || isProvokedByHook(trace, thread[span], startNs.at(span));
}

function locationOf(trace: Trace, { span, error }: Failure): SourceLocation | null {
  return sourceLocation(trace, error?.thrownAt ?? trace.spans.source[span]);
}

function routeOf({ spans, strings }: Trace, span: SpanIndex): string {
  return strings[spans.name[span]];
}

const requestsByRoute = oncePerTrace((trace) =>
  Map.groupBy(
    activitiesOf(trace)
      .flat()
      .filter((span) => trace.spans.kind[span] === spanCode.request),
    (span) => routeOf(trace, span),
  ),
);

/** `12 of 600 POST /checkout/:id` */
function describeRequests(trace: Trace, alike: readonly Failure[]): TextValue {
  const routes = new Set(alike.map(({ span }) => routeOf(trace, span)));
  const [route] = routes;
  const count = { count: alike.length };
  if (routes.size > 1) return translatableText('{0} requests to {1} routes, such as {2},', count, { count: routes.size }, route);
  const omitted = omittedRequests(trace);
  if (omitted.failed > 0) return translatableText('At least {0} {1}', count, route);
  const total = requestsByRoute(trace).get(route)!.length;
  // The requests without a record have no route.
  if (omitted.count > 0) return translatableText('{0} {1}', count, route);
  return total === 1 ? route : translatableText('{0} of {1} {2}', count, { count: total }, route);
}

function describeOutcome(trace: Trace, { span, error }: Failure, requests: TextValue): TranslatableText {
  const status = String(trace.spans.status[span]);
  if (error === null) return translatableText('{0} responded with {1}. No error is known to have caused that.', requests, status);
  const text = errorTextWithTable(error.facts);
  if (trace.spans.outcome[span] === activityCode.failed) return translatableText('{0} responded with {1}: {2}', requests, status, text);
  return translatableText('{0} ended without a complete response: {1}', requests, text);
}

function describeFailedCall(trace: Trace, { failedCall }: Failure): Finding['related'] {
  const location = failedCall < 0 ? null : callerOf(trace, failedCall).location;
  if (location === null) return [];
  const result = trace.strings[trace.spans.detail[failedCall]];
  return [{ location, message: translatableText('Just before, the call {0} had failed: {1}', routeOf(trace, failedCall), result) }];
}

/** The requests that have called these, directly or not, and have then failed too. */
function laterFailures(first: readonly Failure[], callers: Callers): readonly Failure[] {
  // The loop also visits what it adds.
  const all = new Set(first);
  for (const { span } of all) for (const caller of callers.get(span) ?? []) all.add(caller);
  return [...all].slice(first.length);
}

function describeCallers(trace: Trace, later: readonly Failure[]): Finding['related'] {
  const kinds = Map.groupBy(later, (failure) => `${routeOf(trace, failure.span)} ${idOf(trace, failure)}`);
  return [...kinds.values()].flatMap(([failure]) => {
    const { span, error, failedCall } = failure;
    const location = error === null ? callerOf(trace, failedCall).location : locationOf(trace, failure);
    const values = [routeOf(trace, span), String(trace.spans.status[span])];
    const message =
      error === null
        ? translatableText('Its caller {0} then responded with {1}', ...values)
        : translatableText('Its caller {0} then responded with {1}: {2}', ...values, errorText(error.facts));
    return location === null ? [] : [{ location, message }];
  });
}
