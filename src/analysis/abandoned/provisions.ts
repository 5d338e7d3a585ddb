// Recognizes work that knows that its caller has given up, or stops at its next chance. Its effects are then intended.

import { eventCode, taskCode } from '../../model/codes.ts';
import { isPoolWork } from '../../model/kinds/resourceKinds.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait, resourceOf, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { endingTimer, endOfWait } from '../attribution/libraryWaits.ts';
import { wakerOf } from '../blocks/waitCauses.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { Worker } from './followWork.ts';
import type { GiveUp } from './giveUp.ts';
import { isCall, isPendingAt, spansOf, waitFrom } from './taskFacts.ts';
import { thresholds } from './thresholds.ts';

const checksByTask = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'abortNoticed'), ({ task }) => task));

/** Whether a task that has led to an effect knew of the moment or stopped at its next chance, or may be background work. */
export function isProvidedFor(trace: Trace, giveUp: GiveUp, worker: Worker | null, startNs: Nanoseconds): boolean {
  const { tasks } = trace;
  let stepNs = startNs;
  for (let at = worker; at !== null; at = at.creator) {
    const { task } = at;
    const isTimer = tasks.kind[task] === taskCode.timer || tasks.kind[task] === taskCode.interval;
    if (at.creator === null && isTimer && isUserCall(trace, task)) return true;
    if (hasNoticed(trace, giveUp, task) || (isCall(trace, task) && finishesRound(trace, task, giveUp.atNs, stepNs))) return true;
    stepNs = tasks.createdNs.at(task);
  }
  return false;
}

/** Whether it has checked the aborted signal, or the moment has ended its wait. */
export function hasNoticed(trace: Trace, giveUp: GiveUp, task: TaskIndex): boolean {
  const { atNs } = giveUp;
  if ((checksByTask(trace).get(task)?.at(-1)?.timeNs ?? 0) >= atNs) return true;
  const wait = isCall(trace, task) && isPendingAt(trace, task, atNs) ? waitFrom(trace, task, atNs) : -1;
  if (wait < 0) return false;
  if (trace.events.kind[wakerOf(trace, wait)] === eventCode.abort) return true;
  if (endOfWait(trace, wait) - atNs > thresholds.promptNs.value || aggregateOfWait(trace, wait) >= 0) return false;
  const callee = trace.waits.awaited[wait];
  if (callee > task && isCall(trace, callee)) return hasNoticed(trace, giveUp, callee);
  return giveUp.request >= 0 && isEndedByConnection(trace, wait, atNs);
}

/** As for `once(response, 'close')` and `pipeline`: neither a timer nor an operation of the call has ended it. */
function isEndedByConnection(trace: Trace, wait: WaitIndex, atNs: Nanoseconds): boolean {
  const { waits, spans } = trace;
  const sent = spansOf(trace, waits.task[wait], waits.endNs.at(waits.previous[wait]) || 0, endOfWait(trace, wait));
  const isPoolWait = isPoolWork(resourceOf(trace, trace.events.task[wakerOf(trace, wait)] ?? -1));
  return endingTimer(trace, wait) < 0 && !isPoolWait && !sent.some((span) => spans.endNs.at(span) > atNs - thresholds.promptNs.value);
}

/** Whether the call was in a loop at the moment, and has not begun the step from `stepNs` or any further round in that loop. */
function finishesRound(trace: Trace, call: TaskIndex, atNs: Nanoseconds, stepNs: Nanoseconds): boolean {
  const { waits, sources } = trace;
  const interrupted = waitFrom(trace, call, atNs);
  const source = waits.source[interrupted];
  if (!isPendingAt(trace, call, atNs) || !factsAt(trace, source).isInLoop) return false;
  const isNextRound = stepNs > atNs && sources.line[waits.source[waitFrom(trace, call, stepNs)]] < sources.line[source];
  return !isNextRound && waitsOf(trace, call).findLast((wait) => waits.source[wait] === source) === interrupted;
}
