// Decides whether a test expected an error or the failure of a child, also under a runner whose tests are not recorded.

import type { Observation } from '../../model/facts/observations.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasOwnTests } from '../activities/runningTests.ts';
import { hasFailedTests, hasTests } from '../activities/tests.ts';
import { hasSucceeded, isProvokedByHook, isProvokedByTest, isStartedByPassingTest } from '../findings/provoked.ts';
import { isListening } from '../handles/openHandles.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** The marks of the errors that went to a listener which was added for them. */
const preparedFor = oncePerTrace((trace) => new Set(observationsOf(trace, 'errorExpected').map((row) => markAfter(trace, row))));

/** The marks of the unhandled rejections whose promises got a handler later. */
const handledLater = oncePerTrace((trace) => {
  const byId = Map.groupBy(observationsOf(trace, 'rejection'), ({ task, id }) => `${trace.tasks.thread[task]} ${id}`);
  return new Set([...byId.values()].flatMap(([first, next]) => (!first.isHandled && next?.isHandled ? [markAfter(trace, first)] : [])));
});

function markAfter(trace: Trace, { task, timeNs }: Observation<'errorExpected' | 'rejection'>): EventIndex {
  const thread = trace.threads[trace.tasks.thread[task]];
  return eventAt(thread, countEventsBefore(trace, thread, timeNs) + 1);
}

/** `event`: the mark of the error. */
export function isExpectedError(trace: Trace, thread: ThreadIndex, event: EventIndex): boolean {
  const [isPrepared, isRunFine] = [preparedFor(trace).has(event), hasSucceeded(trace, thread)];
  const isTolerated = isPrepared || isToleratedChild(trace, thread);
  if (!hasTests(trace, thread)) return isRunFine && isTolerated;
  // Some runners forgive a rejection that is handled later, and a failed test explains the exit code.
  if (handledLater(trace).has(event) && hasFailedTests(trace, thread)) return true;
  // A runner that gets the error can let the test pass, and still fail the run.
  const mayHaveFailedRun = !isRunFine && !isPrepared && hasOwnTests(trace, thread);
  const timeNs = trace.events.timeNs.at(event);
  return !mayHaveFailedRun && (isProvokedByTest(trace, thread, timeNs) || (isTolerated && isProvokedByHook(trace, thread, timeNs)));
}

/** Whether a child process or worker has failed by itself while its test could see that, and the test has passed. A server is not meant to. */
export function hasFailedAsExpected(trace: Trace, thread: ThreadIndex): boolean {
  const { isFinished, exitCode, endNs } = trace.threads[thread];
  return isFinished && Boolean(exitCode) && isStartedByPassingTest(trace, thread, endNs) && !isListening(trace, thread);
}

/** A child process that failed, after which its parent went on. A server is not meant to fail, even if it is restarted. */
function isToleratedChild(trace: Trace, thread: ThreadIndex): boolean {
  const { threadId, creator, exitCode, endNs } = trace.threads[thread];
  return threadId === 0 && creator >= 0 && Boolean(exitCode) && trace.threads[creator].endNs > endNs && !isListening(trace, thread);
}
