// Finds unhandled rejections and uncaught errors, where the errors were created, and the functions that threw them.
//
// Node.js reports unhandled rejections after the microtasks of an event loop turn, in the order in which the promises were
// rejected. The mark doesn't identify the promise. The analysis therefore assigns each mark to the first function that was
// rejected in the same turn and that no task has waited for since.

import type { EventIndex, TaskIndex, ThreadIndex } from '../model/indexes.ts';
import { type SourceLocation, sourceLocation } from '../model/sourceLocation.ts';
import { visitEvents } from '../model/threadEvents.ts';
import type { Trace } from '../model/trace.ts';
import { codeOf, eventKinds, markKinds, outcomes, taskCodesOf, taskKinds } from '../model/vocabulary.ts';
import { findOrigin } from './errorOrigin.ts';
import { type Evidence, type FailureFinding, findingId, type RelatedLocation } from './finding.ts';

const mark = codeOf(eventKinds, 'mark');
const wake = codeOf(eventKinds, 'wake');
const settle = codeOf(eventKinds, 'settle');
const rejection = codeOf(markKinds, 'unhandledRejection');
const exception = codeOf(markKinds, 'uncaughtException');
const rejected = codeOf(outcomes, 'rejected');
const root = codeOf(taskKinds, 'root');
/** Kinds of tasks that start a turn of the event loop. */
const turnKinds = taskCodesOf('callback');

interface Failure {
  readonly kind: FailureFinding['kind'];
  readonly error: string;
  readonly name: string;
  readonly location: SourceLocation | null;
  readonly evidence: Evidence[];
  count: number;
  readonly related: Map<string, RelatedLocation>;
}

/** By trace, because the rule of each kind needs the search for both. */
const failuresOf = new WeakMap<Trace, readonly FailureFinding[]>();

/** In the order of their first mark, by thread. O(events + waits) for the first kind. */
export function findFailures(trace: Trace, wanted: FailureFinding['kind']): readonly FailureFinding[] {
  const failures = failuresOf.get(trace) ?? searchFailures(trace);
  failuresOf.set(trace, failures);
  return failures.filter(({ kind }) => kind === wanted);
}

function searchFailures(trace: Trace): readonly FailureFinding[] {
  const { events, tasks, threads } = trace;
  const found = new Map<string, Failure>();
  const workerErrors = findWorkerErrors(trace);
  let handledSince: Float64Array | undefined;
  for (const thread of threads.keys()) {
    let rejectedTasks: number[] = [];
    let reported = 0;
    visitEvents(threads[thread], (event) => {
      const task = events.task[event];
      const kind = events.kind[event];
      if (kind === wake && task >= 0 && turnKinds.has(tasks.kind[task])) [rejectedTasks, reported] = [[], 0];
      else if (kind === settle && task >= 0 && tasks.outcome[task] === rejected && tasks.settleEvent[task] === event)
        rejectedTasks.push(task);
      else if (kind === mark && events.detail[event] === rejection) {
        handledSince ??= findHandledSince(trace);
        while (handledSince[rejectedTasks[reported]] <= events.timeNs.at(event)) reported++;
        addFailure(trace, 'unhandledRejection', event, rejectedTasks[reported++] ?? -1, found);
      } else if (kind === mark && events.detail[event] === exception) {
        if (!isThrownAgain(trace, thread, event, workerErrors)) addFailure(trace, 'uncaughtException', event, task, found);
      }
    });
  }
  // The program has handled the error, for example in a listener for the event `error` of a worker.
  const severity = (trace.header.ended?.code ?? trace.header.excerpt?.exitCode) === 0 ? 'warning' : 'error';
  return Array.from(
    found,
    ([id, { related, ...failure }]): FailureFinding => ({ ...failure, id, severity, related: [...related.values()] }),
  );
}

/**
 * The errors of workers, each by its text and its source. If their creator does not handle them, Node.js throws them again in a callback of
 * its own, which is not where they come from. O(events).
 */
function findWorkerErrors({ events, threads }: Trace): ReadonlySet<string> {
  const errors = new Set<string>();
  for (const { thread, first, end } of events.ranges) {
    const { creator } = threads[thread];
    for (let event = creator < 0 ? end : first; event < end; event++) {
      if (events.kind[event] !== mark || (events.detail[event] !== rejection && events.detail[event] !== exception)) continue;
      errors.add(`${creator} ${events.name[event]}`).add(`${creator} at ${events.source[event]}`);
    }
  }
  return errors;
}

function isThrownAgain({ events, tasks }: Trace, thread: ThreadIndex, event: EventIndex, workerErrors: ReadonlySet<string>): boolean {
  const task = events.task[event];
  if (task >= 0 && (tasks.kind[task] === root || tasks.source[task] !== 0)) return false;
  const source = events.source[event];
  // Without a source, the error can only be recognized by its text, which changes if its class is unknown to Node.js.
  return workerErrors.has(source === 0 ? `${thread} ${events.name[event]}` : `${thread} at ${source}`);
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

/** @param task - the task with the unhandled error; −1 if unknown */
function addFailure(trace: Trace, kind: Failure['kind'], event: EventIndex, task: TaskIndex, found: Map<string, Failure>): void {
  const { events, strings, tasks } = trace;
  const error = strings[events.name[event]];
  const { name, location, task: origin, isPassedOn } = findOrigin(trace, task, events.source[event]);
  const id = findingId(kind, location, `${name}: ${error}`);
  const known: Failure = found.get(id) ?? { kind, error, name, location, evidence: [], count: 0, related: new Map() };
  found.set(id, known);
  known.count++;
  if (origin >= 0) known.evidence.push({ kind: 'task', index: origin });
  known.evidence.push({ kind: 'event', index: event });
  const outer = isPassedOn ? sourceLocation(trace, tasks.source[task]) : null;
  if (outer === null) return;
  const outerName = strings[tasks.name[task]];
  const key = findingId(kind, outer, outerName);
  known.related.set(key, { name: outerName, location: outer, tasks: (known.related.get(key)?.tasks ?? 0) + 1 });
}
