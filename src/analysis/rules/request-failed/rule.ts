// The rule `request-failed`: requests that got a status of 500 or above or lost their response to an error, and failed operations, jobs and handlers.

import { activityCode, spanCode } from '../../../model/codes.ts';
import { droppedErrorsNote } from '../../../model/kinds/errorSteps.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { spanKinds } from '../../../model/vocabulary.ts';
import { causesOfError, deedsOfError, pathOfError } from '../../errors/errorPath.ts';
import { errorText } from '../../errors/recordedErrors.ts';
import { type Evidence, type Finding, findingId } from '../../findings/finding.ts';
import { isProvokedByHook, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { countOf, describeOutcome, describeRest, nameOf, resultOf } from './describeOutcome.ts';
import { findFailedCalls } from './failedCalls.ts';
import { type Failure, findFailures } from './failures.ts';
import { type Alike, groupAlike, withoutIds } from './groupAlike.ts';
import { printedLineOf } from './printedStack.ts';
import { describeRetries } from './retries.ts';
import { handlerOf, otherFailuresOf, senderOfStatus } from './unknownError.ts';

export const requestFailed: Rule = {
  name: 'request-failed',
  question: 'Why did this request or job fail?',
  help: [
    'A server responded with a status of 500 or above, or closed the connection after an error. The finding has the class, code and message of the error, and is at the line that threw it. Its related locations show the causes, and the calls through which the error propagated. A status below 500 is no finding.',
    'An [operation](docs/guides/jobs-and-flows.md#operations) of GraphQL, a procedure of tRPC or a tool of the AI SDK has failed if its framework got an error, also behind the status 200. A mistake of the client, such as bad input, is no finding.',
    'An attempt of a job, or the handler of a message, remote call, socket event or pool task, has failed if it threw or reported an error to its library. The last attempt of a job is a warning. An attempt that is retried is information. The related locations list the writes, calls and added jobs that a later attempt has repeated, and say if the last attempt has failed on the row of an earlier one.',
    'In a request, an error counts only if your code left it to the framework, or if the code that caught it set the status. Otherwise the finding says that no error is known. It is then at the handler, and lists the commands that failed and the errors that were handled during the request. These may or may not be the cause.',
    'Errors from one line are one finding if they have the same class, code and status, and their messages differ only in ids and numbers. A line has at most five findings, and the last of them counts all rarer errors. If a request failed right after its call to another traced server had failed, the finding shows the first error, and lists the calling request as a related location.',
    'An outgoing call outside of any request or test is reported if its last attempt got such a status from a server that is not traced. A call without a response throws an error instead, which is no finding if your code handles it.',
    'The finding is information if a passing test provoked it. See [the guide to errors](docs/guides/errors.md).',
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'request',
  countsAllOccurrences: true,
  suggestion: null,
  find(trace) {
    const failures = findFailures(trace);
    const failed = new Set(failures.map(({ span }) => span));
    const callers = Map.groupBy(failures, ({ failedCall }) => failedCall?.served ?? -1);
    const first = failures.filter(({ failedCall }) => !failed.has(failedCall?.served ?? -1));
    const ofRequests = groupFailures(trace, first).map((group) => describeFailures(trace, group, callers));
    return [...ofRequests, ...findFailedCalls(trace)].sort((a, b) => b.count - a.count);
  },
};

type Callers = ReadonlyMap<SpanIndex, readonly Failure[]>;

function howToFindError(trace: Trace, span: SpanIndex): TranslatableText {
  const { header, spans } = trace;
  if (header.gaps.some((gap) => gap.startsWith(droppedErrorsNote)))
    return translatableText('This run threw too many errors to record them all. Record it again with fewer requests.');
  const sender = sourceLocation(trace, senderOfStatus(trace, span));
  if (sender !== null)
    return translatableText('Your code sends this status itself, at {0}. Check the condition that leads there.', shortLocation(sender));
  const printed = printedLineOf(trace, span);
  if (printed !== null)
    return translatableText('It has printed a stack trace through {0}. Read that error in the output.', shortLocation(printed));
  if (spans.kind[span] !== spanCode.request)
    return translatableText('Check where the handler reports a failure without throwing an error.');
  return translatableText(
    'If your code sets this status itself, check its condition. Otherwise add an error handler to the server, so that the next run records the error.',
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
  if (failure.error === null) return findingId('requestFailed', null, `${nameOf(trace, failure.span)} `);
  return findingId('requestFailed', locationOf(trace, failure), '');
}

function kindOf(trace: Trace, failure: Failure): string {
  const { error } = failure;
  const status = outcomeOf(trace, failure);
  if (error === null) return status;
  const { className, errorCode, table, constraint, text } = error.facts;
  return [status, className, errorCode, table, constraint, withoutIds(text).replaceAll(/\s+/g, ' ')].filter(Boolean).join(' ');
}

function outcomeOf(trace: Trace, { span, fate }: Failure): string {
  const { kind, outcome } = trace.spans;
  if (kind[span] !== spanCode.request) return `${spanKinds[kind[span]]} ${fate} ${resultOf(trace, span)}`;
  return outcome[span] === activityCode.failed ? resultOf(trace, span) : 'incomplete';
}

function describeFailures(trace: Trace, { key: id, items: all, isRest }: Alike<Failure>, callers: Callers): Found {
  const unexpected = all.filter(({ span, fate }) => fate === 'final' && !isProvoked(trace, span));
  const alike = unexpected.length > 0 ? unexpected : all;
  const [first] = alike;
  const { error } = first;
  const later = laterFailures(alike, callers);
  const ownRetries = describeRetries(trace, alike);
  const callersRetries = ownRetries === null ? describeRetries(trace, later) : null;
  const retries = ownRetries ?? callersRetries;
  return {
    id,
    severity: unexpected.length > 0 ? 'warning' : 'information',
    name: nameOf(trace, first.span),
    location: locationOf(trace, first),
    count: countOf(
      trace,
      alike.map(({ span }) => span),
    ),
    evidence: [...alike, ...later].map(({ span }): Evidence => ({ kind: 'span', index: span })),
    message: isRest ? describeRest(trace, alike) : describeOutcome(trace, alike),
    ...(error === null ? { suggestion: howToFindError(trace, first.span) } : { errorSteps: deedsOfError(trace, error) }),
    ...retries,
    related: [
      ...(ownRetries?.related ?? []),
      ...(error === null ? otherFailuresOf(trace, first.span) : [...causesOfError(trace, error), ...pathOfError(trace, error)]),
      ...describeFailedCall(first),
      ...describeCallers(trace, later),
      ...(callersRetries?.related ?? []),
    ],
  };
}

function isProvoked(trace: Trace, span: SpanIndex): boolean {
  const { thread, startNs } = trace.spans;
  return isProvokedByTest(trace, thread[span], startNs.at(span)) || isProvokedByHook(trace, thread[span], startNs.at(span));
}

function locationOf(trace: Trace, { span, error }: Failure): SourceLocation | null {
  // The executor of GraphQL creates errors of its own, as for a null in a field that must have a value.
  const isOfFramework = error?.thrownAt === 0 && trace.spans.kind[span] === spanCode.operation;
  if (error === null) return sourceLocation(trace, handlerOf(trace, span)) ?? printedLineOf(trace, span);
  return sourceLocation(trace, isOfFramework ? handlerOf(trace, span) : error.thrownAt);
}

function describeFailedCall({ failedCall }: Failure): Finding['related'] {
  if (!failedCall?.location) return [];
  const { location, name, result } = failedCall;
  return [{ location, message: translatableText('Just before, the call {0} had failed: {1}', name, result) }];
}

/** The requests that have called these, directly or not, and have then failed too. */
function laterFailures(first: readonly Failure[], callers: Callers): readonly Failure[] {
  // The loop also visits what it adds.
  const all = new Set(first);
  for (const { span } of all) for (const caller of callers.get(span) ?? []) all.add(caller);
  return [...all].slice(first.length);
}

function describeCallers(trace: Trace, later: readonly Failure[]): Finding['related'] {
  const byRoute = Map.groupBy(later, ({ span }) => nameOf(trace, span));
  const kinds = [...byRoute.values()].flatMap((ofRoute) => groupFailures(trace, ofRoute));
  return kinds.flatMap(({ items: [failure] }) => {
    const location = failure.error === null ? (failure.failedCall?.location ?? null) : locationOf(trace, failure);
    return location === null ? [] : [{ location, message: describeCaller(trace, failure) }];
  });
}

function describeCaller(trace: Trace, { span, error }: Failure): TranslatableText {
  const name = nameOf(trace, span);
  if (trace.spans.kind[span] !== spanCode.request) return translatableText('Its caller {0} then failed too', name);
  const status = resultOf(trace, span);
  if (error === null) return translatableText('Its caller {0} then responded with {1}', name, status);
  return translatableText('Its caller {0} then responded with {1}: {2}', name, status, errorText(error.facts));
}
