// Decides whether a test expected an uncaught error or an unhandled rejection, also under a runner whose tests are not recorded.

import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasOwnTests } from '../activities/runningTests.ts';
import { hasSucceeded, isProvokedByHook, isProvokedByTest } from '../findings/provoked.ts';
import { isListening } from '../handles/openHandles.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { hasTests } from '../tests.ts';

/** The marks of the errors that went to a listener which was added for them. */
const preparedFor = oncePerTrace((trace) => {
  const marks = observationsOf(trace, 'errorExpected').map(({ task, timeNs }) => {
    const thread = trace.threads[trace.tasks.thread[task]];
    return eventAt(thread, countEventsBefore(trace, thread, timeNs) + 1);
  });
  return new Set(marks);
});

/** `event`: the mark of the error. */
export function isExpectedError(trace: Trace, thread: ThreadIndex, event: EventIndex): boolean {
  const [isPrepared, isRunFine] = [preparedFor(trace).has(event), hasSucceeded(trace, thread)];
  const isTolerated = isPrepared || isToleratedChild(trace, thread);
  if (!hasTests(trace, thread)) return isRunFine && isTolerated;
  // A runner that gets the error can let the test pass, and still fail the run.
  const mayHaveFailedRun = !isRunFine && !isPrepared && hasOwnTests(trace, thread);
  const timeNs = trace.events.timeNs.at(event);
  return !mayHaveFailedRun && (isProvokedByTest(trace, thread, timeNs) || (isTolerated && isProvokedByHook(trace, thread, timeNs)));
}

/** A child process that failed, after which its parent went on. A server is not meant to fail, even if it is restarted. */
function isToleratedChild(trace: Trace, thread: ThreadIndex): boolean {
  const { threadId, creator, exitCode, endNs } = trace.threads[thread];
  return threadId === 0 && creator >= 0 && Boolean(exitCode) && trace.threads[creator].endNs > endNs && !isListening(trace, thread);
}
