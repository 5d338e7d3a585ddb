// Finds unhandled rejections and uncaught errors, where the errors were created, and the functions that threw them.
//
// Node.js reports unhandled rejections after the microtasks of an event loop turn, in the order in which the promises were
// rejected. The mark doesn't identify the promise. The analysis therefore assigns each mark to the first function that was
// rejected in the same turn and that no task has waited for since.

import { eventCode, markCode, outcomeCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent, visitEvents } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource, isUserTask } from '../../model/userCode.ts';
import { isAlarm, taskCodesOf } from '../../model/vocabulary.ts';
import { hasOwnTests } from '../activities/runningTests.ts';
import { threadHas } from '../coverage.ts';
import { eventsOfKind } from '../eventsOfKind.ts';
import { type Evidence, type Finding, findingId, relatedAt, relatedInPackage } from '../findings/finding.ts';
import { hasSucceeded } from '../findings/provoked.ts';
import { capitalizedFunctionName, type Found } from '../findings/rule.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { causalChain } from './causalChain.ts';
import { type ErrorOrigin, findOrigin } from './errorOrigin.ts';
import { isExpectedError } from './expectedErrors.ts';
import { withWorkInProgress } from './inProgress.ts';

/** Kinds of tasks that start a turn of the event loop. */
const turnKinds = taskCodesOf('callback');

type FailureKind = 'unhandledRejection' | 'uncaughtException';

/** Equal errors from one place. */
export interface Failure extends Omit<Found, 'message'> {
  readonly kind: FailureKind;
  /** The error as V8 prints it: `TypeError: x is not a function`. */
  readonly error: string;
}

interface Occurrence extends ErrorOrigin {
  readonly kind: FailureKind;
  readonly event: EventIndex;
  /** The task with the unhandled error; −1 if unknown. */
  readonly failed: TaskIndex;
  /** Whether the program was prepared for the error. */
  readonly isExpected: boolean;
}

const failuresOf = oncePerTrace((trace) => {
  const idOf = ({ kind, location, name, event }: Occurrence): string =>
    findingId(kind, location, `${name}: ${trace.strings[trace.events.name[event]]}`);
  const failures = Array.from(Map.groupBy(findOccurrences(trace), idOf), ([id, alike]) => describeFailure(trace, id, alike));
  return withWorkInProgress(trace, failures);
});

/** In the order of their first mark, by thread. O(events + waits) for the first kind. */
export function findFailures(trace: Trace, wanted: FailureKind): readonly Failure[] {
  return failuresOf(trace).filter(({ kind }) => kind === wanted);
}

/** Most runs have no error, and never need it. */
const workerErrorsOf = oncePerTrace((trace) => new WorkerErrors(trace));

function findOccurrences(trace: Trace): readonly Occurrence[] {
  const { events, tasks, threads } = trace;
  const found: Occurrence[] = [];
  let handledSince: Float64Array | undefined;
  for (const thread of threadsWithFailures(trace)) {
    let rejectedTasks: number[] = [];
    let reported = 0;
    const add = (kind: FailureKind, event: EventIndex, failed: TaskIndex): void => {
      const isExpected = workerErrorsOf(trace).isHandledByCreator(thread, event) || isExpectedError(trace, thread, event);
      found.push({ ...findOrigin(trace, failed, events.source[event]), kind, event, failed, isExpected });
    };
    visitEvents(threads[thread], (event) => {
      const task = events.task[event];
      const kind = events.kind[event];
      if (kind === eventCode.wake && task >= 0 && turnKinds.has(tasks.kind[task])) [rejectedTasks, reported] = [[], 0];
      else if (kind === eventCode.settle && task >= 0 && tasks.outcome[task] === outcomeCode.rejected && tasks.settleEvent[task] === event)
        rejectedTasks.push(task);
      else if (kind === eventCode.mark && events.detail[event] === markCode.unhandledRejection) {
        handledSince ??= findHandledSince(trace);
        while (handledSince[rejectedTasks[reported]] <= events.timeNs.at(event)) reported++;
        add('unhandledRejection', event, rejectedTasks[reported++] ?? -1);
      } else if (kind === eventCode.mark && events.detail[event] === markCode.uncaughtException) {
        if (!workerErrorsOf(trace).isThrownAgain(thread, event)) add('uncaughtException', event, task);
      }
    });
  }
  return found;
}

/** In ascending order. */
function threadsWithFailures(trace: Trace): readonly ThreadIndex[] {
  const { detail } = trace.events;
  const isFailure = (mark: EventIndex): boolean =>
    detail[mark] === markCode.unhandledRejection || detail[mark] === markCode.uncaughtException;
  const threads = Array.from(eventsOfKind(trace, 'mark').filter(isFailure), (mark) => threadOfEvent(trace, mark));
  return [...new Set(threads)].sort((a, b) => a - b);
}

/** By task: when another task first waited for it; infinite if none did. Top-level code that does not resume has not handled the error. */
function findHandledSince({ tasks, waits }: Trace): Float64Array {
  const since = new Float64Array(tasks.count).fill(Number.POSITIVE_INFINITY);
  for (let wait = 0; wait < waits.count; wait++) {
    const awaited = waits.awaited[wait];
    const hasResumed = !Number.isNaN(waits.endNs.at(wait));
    if (awaited >= 0 && hasResumed) since[awaited] = Math.min(since[awaited], waits.startNs.at(wait));
  }
  return since;
}

function describeFailure(trace: Trace, id: string, alike: readonly Occurrence[]): Failure {
  const { kind, name, location, event, task } = alike[0];
  const place = trace.events.source[event];
  const isMoved = !isUserSource(trace, place) && sourceLocation(trace, place)?.file !== location?.file;
  const passedOn = [...relatedInPackage(trace, isMoved ? place : 0), ...failedDisposals(trace, event), ...passedOnBy(trace, alike)];
  const related = passedOn.concat(causalChain(trace, event, task, [location, ...passedOn.map((each) => each.location)]));
  const evidence = alike
    .flatMap((each): Evidence[] => [
      { kind: 'task', index: each.task },
      { kind: 'event', index: each.event },
    ])
    .filter(({ index }) => index >= 0);
  const unexpected = alike.filter(({ isExpected }) => !isExpected);
  const isSurvived = unexpected.every((each) => hasSucceeded(trace, threadOfEvent(trace, each.event)));
  const severity = unexpected.length === 0 ? 'information' : isSurvived ? 'warning' : 'error';
  return { id, kind, name, location, severity, error: trace.strings[trace.events.name[event]], count: alike.length, evidence, related };
}

/** The later errors within a `SuppressedError`. They have the time of its mark. */
function failedDisposals(trace: Trace, mark: EventIndex): Finding['related'] {
  const { events, tasks } = trace;
  const isOfMark = ({ task, timeNs }: Observation): boolean =>
    timeNs === events.timeNs.at(mark) && tasks.thread[task] === threadOfEvent(trace, mark);
  return observationsOf(trace, 'disposalFailed')
    .filter(isOfMark)
    .flatMap(({ source, text }) => relatedAt(trace, source, translatableText('A disposer then threw {0}', text)));
}

/** The functions whose promises were not handled, if the error came from another function. */
function passedOnBy(trace: Trace, alike: readonly Occurrence[]): Finding['related'] {
  const { strings, tasks } = trace;
  const names = new Map(alike.filter(({ isPassedOn }) => isPassedOn).map(({ failed }) => [tasks.source[failed], tasks.name[failed]]));
  return Array.from(names).flatMap(([source, name]) => {
    const location = sourceLocation(trace, source);
    const message = translatableText('{0} passed on the error here without handling it', capitalizedFunctionName(strings[name]));
    return location === null ? [] : [{ location, message }];
  });
}

/** Follows the errors of workers to their creators, where Node.js throws them again unless the event `error` has a listener. */
class WorkerErrors {
  readonly #trace: Trace;
  /** By the thread's creator, then text or source. */
  readonly #inChildren = new Set<string>();
  /** By thread, then text or source. */
  readonly #inThreads = new Set<string>();

  /** O(events). */
  constructor(trace: Trace) {
    this.#trace = trace;
    const { events, threads } = trace;
    for (const { thread, first, end } of threads.length > 1 ? events.ranges : []) {
      for (let event = first; event < end; event++) {
        if (events.kind[event] !== eventCode.mark || !isAlarm(events.detail[event])) continue;
        for (const key of this.#keysOf(threads[thread].creator, event)) this.#inChildren.add(key);
        for (const key of this.#keysOf(thread, event)) this.#inThreads.add(key);
      }
    }
  }

  isThrownAgain(thread: ThreadIndex, event: EventIndex): boolean {
    const task = this.#trace.events.task[event];
    if (task >= 0 && isUserTask(this.#trace, task)) return false;
    return this.#inChildren.has(this.#keysOf(thread, event)[0]);
  }

  isHandledByCreator(thread: ThreadIndex, event: EventIndex): boolean {
    const { threads } = this.#trace;
    const { threadId, creator, exitCode } = threads[thread];
    // A worker that continues has a listener of its own. That of a test runner is terminated later, which also sets an exit code.
    if (threadId === 0 || hasOwnTests(this.#trace, thread) || creator < 0 || !exitCode || !threadHas(this.#trace, creator, 'whole life'))
      return false;
    return !this.#keysOf(creator, event).some((key) => this.#inThreads.has(key));
  }

  /** The more reliable first: the text changes if the error's class is unknown to Node.js. */
  #keysOf(thread: ThreadIndex, event: EventIndex): readonly string[] {
    const { name, source } = this.#trace.events;
    const byText = `${thread} ${name[event]}`;
    return source[event] === 0 ? [byText] : [`${thread} at ${source[event]}`, byText];
  }
}
