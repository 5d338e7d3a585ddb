// Decides which error has made an activity fail. The library of a job or a handler receives that error, so it is recorded. In a
// request, an error counts only if its steps connect it with the outcome:
//
// - The code that handled it has set the status of the response.
// - It has escaped: the user's code has left it to the framework, and no code of the user can have handled it afterwards.
//
// Any other error was handled, however close to the failure it was.

import { activityCode, coroutineCodes, outcomeCode, spanCode, taskCode } from '../../model/codes.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { firstSliceAfter, lastSliceBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { hasFailedBehindStatus, requestedOperationsOf } from '../activities/operations.ts';
import { descendsFrom } from '../ancestors.ts';
import { tasksOfActivity } from '../attribution/owners.ts';
import { waitBefore } from '../blocks/blocks.ts';
import { detailOf } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { errorsOfActivity, type RecordedError, recordedErrorsOf, type StepOfError } from './recordedErrors.ts';

/** The error behind a failure is among the last ones of its activity. */
const maxCandidates = 16;

/** Null if the activity has not failed, or no error is known to be the reason. O(its errors + its tasks). */
export function errorBehind(trace: Trace, span: SpanIndex): RecordedError | null {
  const { kind, outcome } = trace.spans;
  if (kind[span] !== spanCode.request) return resultsOf(trace).get(span) ?? null;
  const operation = requestedOperationsOf(trace, span).find((each) => outcome[each] === activityCode.failed);
  const ofOperation = operation === undefined ? undefined : resultsOf(trace).get(operation);
  return ownErrorOfRequest(trace, span) ?? ofOperation ?? null;
}

const resultsOf = oncePerTrace(
  (trace) => new Map(recordedErrorsOf(trace).flatMap((error) => error.resultOf.map((span) => [span, error] as const))),
);

/** The error that has cost a request its response, apart from the errors of its operations. */
export function ownErrorOfRequest(trace: Trace, span: SpanIndex): RecordedError | null {
  const { outcome, endNs } = trace.spans;
  const hasServerError = outcome[span] === activityCode.failed && !hasFailedBehindStatus(trace, span);
  if (!hasServerError && outcome[span] !== activityCode.unfinished) return null;
  const untilNs = endNs.at(span) || Number.POSITIVE_INFINITY;
  // The framework of an operation has handled its error, unless the code around it has got that too.
  const isOpen = ({ resultOf, steps }: RecordedError): boolean => resultOf.every((each) => endNs.at(each) < steps.at(-1)!.timeNs);
  const candidates = errorsOfActivity(trace, span)
    .filter(isOpen)
    .flatMap((error) => decidingSteps(error, untilNs).map((step) => ({ error, step })));
  const latest = candidates.reverse().sort((a, b) => b.step.timeNs - a.step.timeNs);
  return latest.slice(0, maxCandidates).find(({ step }) => !mayBeHandled(trace, span, step, untilNs))?.error ?? null;
}

function decidingSteps({ steps }: RecordedError, untilNs: Nanoseconds): readonly StepOfError[] {
  const inTime = steps.filter(({ timeNs }) => timeNs <= untilNs);
  const responded = inTime.findLast(({ step }) => step === 'responded');
  if (responded !== undefined) return [responded];
  // A returned promise is recorded late, so its position says nothing.
  const last = inTime.findLast(({ step }) => step !== 'returned');
  if (last?.step === 'caught') return [];
  return inTime.filter((each) => each.step === 'returned' || (each === last && each.step !== 'thrown'));
}

/** `promise.catch(() => null)` and `Promise.allSettled` handle an error without a step. Their code then runs after it. */
function mayBeHandled(trace: Trace, span: SpanIndex, exit: StepOfError, untilNs: Nanoseconds): boolean {
  const { tasks, slices } = trace;
  const isReturned = exit.step === 'returned';
  if (!exit.endsTask && !isReturned) return exit.step === 'left';
  const isOfHandler = exit.step !== 'left';
  if (!isOfHandler && detailOf(trace, tasks.thread[exit.task], trace.spans.startNs.at(span), exit.timeNs) !== 'full') return true;

  return tasksOfActivity(trace, span).some((task) => {
    const slice = isUserCall(trace, task) ? firstSliceAfter(trace, task, exit.timeNs) : -1;
    if (slice < 0 || (!isReturned && descendsFrom(trace, task, exit.task))) return false;
    if (tasks.kind[task] === taskCode.promise) return !isReturned || isRejectionHandler(trace, task);
    if (slices.startNs.at(slice) > untilNs) return false;
    if (!coroutineCodes.has(tasks.kind[task])) return !isOfHandler;
    // A hook of the framework starts later, and a middleware continues after the handler however that has ended.
    const wait = waitBefore(trace, slice);
    if (wait < 0 || factsAt(trace, trace.waits.source[wait]).awaitedName === 'next') return false;
    if (isReturned) return tasks.outcome[task] === outcomeCode.fulfilled && wasRunning(trace, task, exit.timeNs);
    return !isOfHandler || descendsFrom(trace, exit.task, task);
  });
}

function isRejectionHandler(trace: Trace, task: TaskIndex): boolean {
  return factsAt(trace, trace.tasks.source[task]).builtin === 'catch';
}

/** Such a task has called the handler. */
function wasRunning(trace: Trace, task: TaskIndex, atNs: Nanoseconds): boolean {
  const slice = lastSliceBy(trace, task, atNs);
  return slice >= 0 && trace.slices.endNs.at(slice) >= atNs;
}
