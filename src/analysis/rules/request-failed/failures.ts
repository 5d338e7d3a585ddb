// Lists the requests, operations, jobs and handlers that have failed, each with its error and the failed call that has preceded it.

import { spanCode } from '../../../model/codes.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { innerOperations, operationsBelow, requestedOperationsOf } from '../../activities/operations.ts';
import { activitiesOf, hasFailed } from '../../activities/taskActivities.ts';
import { outcomeOfAttempt } from '../../attribution/attempts.ts';
import { lastAttemptOf } from '../../attribution/handoffs.ts';
import { errorBehind, ownErrorOfRequest } from '../../errors/errorBehind.ts';
import type { RecordedError } from '../../errors/recordedErrors.ts';
import { type FailedCall, findPrecedingCall } from './precedingCall.ts';

/** `recovered`: a later attempt has succeeded. `open`: the result of a later attempt is not in the trace. */
type Fate = 'final' | 'recovered' | 'open';

export interface Failure {
  readonly span: SpanIndex;
  readonly error: RecordedError | null;
  readonly fate: Fate;
  readonly failedCall: FailedCall | null;
}

/** Of a job whose last attempt has failed, only that attempt is listed. O(activities + the work of those that have failed). */
export function findFailures(trace: Trace): readonly Failure[] {
  return [...activitiesOf(trace).flat(), ...innerOperations(trace)].flatMap((span) => {
    if (trace.spans.kind[span] === spanCode.test) return [];
    const error = errorBehind(trace, span);
    if (!hasFailed(trace, span) && !hasLostResponse(trace, span, error)) return [];
    if (isExplainedByOperation(trace, span, error)) return [];
    const last = lastAttemptOf(trace, span);
    if (outcomeOfAttempt(trace, span) === 'retried' && outcomeOfAttempt(trace, last) === 'failed') return [];
    const failedCall = findPrecedingCall(trace, span, error?.steps[0].timeNs ?? trace.spans.endNs.at(span));
    return [{ span, error, fate: fateOf(trace, span, last), failedCall }];
  });
}

/** Whether the failure only repeats that of an operation within it, which is listed instead. */
function isExplainedByOperation(trace: Trace, span: SpanIndex, error: RecordedError | null): boolean {
  const { kind } = trace.spans;
  const hasOwnError = kind[span] !== spanCode.request || ownErrorOfRequest(trace, span) !== null;
  if (!hasOwnError) return requestedOperationsOf(trace, span).some((operation) => hasFailed(trace, operation));
  // The finding on a job says whether it was retried.
  if (kind[span] !== spanCode.request && kind[span] !== spanCode.operation) return false;
  return error !== null && operationsBelow(trace, span).some((operation) => errorBehind(trace, operation)?.thrownAt === error.thrownAt);
}

function fateOf(trace: Trace, span: SpanIndex, lastAttempt: SpanIndex): Fate {
  if (outcomeOfAttempt(trace, span) !== 'retried') return 'final';
  return outcomeOfAttempt(trace, lastAttempt) === 'succeeded' ? 'recovered' : 'open';
}

/** The connection was closed after an error. Without one, the client has probably left. */
function hasLostResponse({ spans }: Trace, span: SpanIndex, error: RecordedError | null): boolean {
  return spans.kind[span] === spanCode.request && error !== null && !Number.isNaN(spans.endNs.at(span));
}
