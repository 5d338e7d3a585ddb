// The rule `request-failed`: requests that got a status of 500 or above, or lost their response to an error.

import { activityCode, spanCode } from '../../../model/codes.ts';
import { droppedErrorsNote } from '../../../model/kinds/errorSteps.ts';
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
import { type Alike, groupAlike, withoutIds } from './groupAlike.ts';
import { handlerOf, otherFailuresOf } from './unknownError.ts';

export const requestFailed: Rule = {
  name: 'request-failed',
  question: 'Why did this request fail?',
  help: [
    'A server responded with a status of 500 or above, or closed the connection after an error. The finding has the class, code and message of the error, and is at the line that threw it. Its related locations show the causes, and the calls through which the error propagated. A status below 500 is no finding.',
    'An error counts only if your code left it to the framework, or if the code that caught it set the status. Otherwise the finding says that no error is known. It is then at the handler, and lists the commands that failed and the errors that were handled during the request. These may or may not be the cause.',
    'Errors from one line are one finding if they have the same class, code and status, and their messages differ only in ids and numbers. A line has at most five findings, and the last of them counts all rarer errors. If a request failed right after its call to another traced server had failed, the finding shows the first error, and lists the calling request as a related location.',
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
    const ofRequests = groupFailures(trace, first).map((group) => describeFailures(trace, group, callers));
    return [...ofRequests, ...findFailedCalls(trace)].sort((a, b) => b.count - a.count);
  },
};

type Callers = ReadonlyMap<SpanIndex, readonly Failure[]>;

function howToFindError({ header }: Trace): TranslatableText {
  if (header.gaps.some((gap) => gap.startsWith(droppedErrorsNote)))
    return translatableText('This run threw too many errors to record them all. Record it again with fewer requests.');
  return translatableText(
    'Add an error handler to the server, so that the next run records the error. If your code sets this status itself, check its condition.',
  );
}

/** The key of a group is the id of its finding. */
function groupFailures(trace: Trace, failures: readonly Failure[]): readonly Alike<Failure>[] {
  const byPlace = Map.groupBy(failures, (failure) => placeOf(trace, failure));
  return [...byPlace].flatMap(([place, ofPlace]) =>
    groupAlike(ofPlace, (failure) => kindOf(trace, failure)).map((group) => ({ ...group, key: `${place}${group.key}` })),
  );
}

function placeOf(trace: Trace, failure: Failure): string {
  if (failure.error === null) return findingId('requestFailed', null, `${routeOf(trace, failure.span)} `);
  return findingId('requestFailed', locationOf(trace, failure), '');
}

function kindOf({ spans }: Trace, { span, error }: Failure): string {
  const status = spans.outcome[span] === activityCode.failed ? String(spans.status[span]) : 'incomplete';
  if (error === null) return status;
  const { className, errorCode, table, constraint, text } = error.facts;
  return [status, className, errorCode, table, constraint, withoutIds(text).replaceAll(/\s+/g, ' ')].filter(Boolean).join(' ');
}

function describeFailures(trace: Trace, { key: id, items: all, isRest }: Alike<Failure>, callers: Callers): Found {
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
    message: isRest ? describeRest(trace, alike) : describeOutcome(trace, alike),
    ...(error === null ? { suggestion: howToFindError(trace) } : { errorSteps: deedsOfError(trace, error) }),
    related: [
      ...(error === null ? otherFailuresOf(trace, first.span) : [...causesOfError(trace, error), ...pathOfError(trace, error)]),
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
  return sourceLocation(trace, error?.thrownAt ?? handlerOf(trace, span));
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

function describeRest(trace: Trace, rest: readonly Failure[]): TranslatableText {
  const [{ span, error }] = rest;
  const example = error === null ? String(trace.spans.status[span]) : errorTextWithTable(error.facts);
  return translatableText('{0} failed in other ways, such as with {1}', describeRequests(trace, rest), example);
}

function describeOutcome(trace: Trace, alike: readonly Failure[]): TranslatableText {
  const [{ span, error }] = alike;
  const requests = describeRequests(trace, alike);
  const status = String(trace.spans.status[span]);
  if (error === null) return translatableText('{0} responded with {1}. No error is known to have caused that.', requests, status);
  const example = errorTextWithTable(error.facts);
  const isSame = alike.every((each) => each.error?.facts.text === error.facts.text);
  const text = isSame ? example : translatableText('errors such as {0}', example);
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
  const byRoute = Map.groupBy(later, ({ span }) => routeOf(trace, span));
  const kinds = [...byRoute.values()].flatMap((ofRoute) => groupFailures(trace, ofRoute));
  return kinds.flatMap(({ items: [failure] }) => {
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
