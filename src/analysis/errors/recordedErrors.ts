// Lists the errors that the user's code has thrown or caught, each with its steps and the activity for which that code worked.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { ErrorStep } from '../../model/kinds/errorSteps.ts';
import type { SourceIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { lastWaitEndedBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserSource } from '../../model/userCode.ts';
import { outermostOf } from '../activities/operations.ts';
import { activitiesOf, spanOfFact } from '../activities/taskActivities.ts';
import { ownerAt, ownerOfMoment } from '../attribution/owners.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** Its `source` is where the error was created. */
export type ErrorFacts = Pick<Observation<'error'>, 'className' | 'errorCode' | 'text' | 'table' | 'constraint' | 'source'>;

export interface StepOfError {
  readonly step: ErrorStep;
  readonly task: TaskIndex;
  readonly timeNs: Nanoseconds;
  /** The location of the probe that recorded this step. */
  readonly source: SourceIndex;
  /** The `await` that has thrown the error into this code; 0 if there is none, or it is unknown. */
  readonly awaitSource: SourceIndex;
  /** Whether it is the end of the async function that is its task. */
  readonly endsTask: boolean;
}

/** An error within one activity. The same object can fail several requests, and then has an entry for each. */
export interface RecordedError {
  readonly facts: ErrorFacts;
  /** The outermost first. */
  readonly causes: readonly ErrorFacts[];
  /** The frames of the user's code below the one that has created it. */
  readonly callers: readonly SourceIndex[];
  /** At least one, in the order of their records. */
  readonly steps: readonly StepOfError[];
  /** The line of the user's code that threw it, or at which it came out of a package. */
  readonly thrownAt: SourceIndex;
  /** −1 if unknown. */
  readonly activity: SpanIndex;
  /** That activity, if its handler has passed the error to its library as its result, and the operations within it that it has failed. */
  readonly resultOf: readonly SpanIndex[];
}

interface Description {
  facts: ErrorFacts;
  readonly causes: ErrorFacts[];
  readonly callers: SourceIndex[];
}

/** Recorded times are rounded. */
const roundingNs = 1000;
const maxTextLength = 300;

/** O(observations + steps × log activities). */
export const recordedErrorsOf: (trace: Trace) => readonly RecordedError[] = oncePerTrace((trace) => {
  const described = new Map<string, Description>();
  const messages = new MessageReader();
  const found = new Map<string, { description: Description; readonly steps: StepOfError[]; readonly activity: SpanIndex }>();
  const results = new Map<readonly StepOfError[], SpanIndex[]>();
  for (const row of observationsOf(trace, 'error', 'errorMessage', 'errorStep', 'handlerFailed')) {
    const key = `${trace.tasks.thread[row.task]} ${row.error}`;
    if (row.kind === 'error' && row.depth === 0) described.set(key, messages.expect(key, { facts: row, causes: [], callers: [] }));
    const description = described.get(key);
    if (description === undefined) continue;
    if (row.kind === 'error') {
      if (row.depth > 0) description.causes.push(row);
      continue;
    }
    if (row.kind === 'errorMessage') {
      messages.add(key, row);
      continue;
    }
    if (row.kind === 'errorStep' && row.step === 'called') {
      description.callers.push(row.source);
      continue;
    }

    const activity = row.kind === 'errorStep' ? activityOfStep(trace, row) : outermostOf(trace, spanOfFact(trace, row));
    const entry = entryOf(found, `${key} ${activity}`, () => ({ description, steps: [], activity }));
    entry.description = description;
    if (row.kind === 'errorStep') entry.steps.push(stepOf(trace, row));
    else if (entry.steps.length === 0) entry.steps.push(stepOfResult(row));
    if (row.kind === 'handlerFailed') entryOf(results, entry.steps, () => []).push(spanOfFact(trace, row));
  }
  return Array.from(found.values(), ({ description, steps, activity }) => ({
    ...description,
    steps,
    activity,
    resultOf: results.get(steps) ?? [],
    thrownAt: findThrow(trace, description.facts, steps[0]),
  }));
});

/** An error is described again after a gap, or if its message has changed. A message belongs to the descriptions since the last one. */
class MessageReader {
  readonly #waiting = new Map<string, { readonly descriptions: Description[]; hasMessage: boolean; hasValue: boolean }>();

  expect(key: string, description: Description): Description {
    const waiting = this.#waiting.get(key);
    if (waiting === undefined || waiting.hasMessage)
      this.#waiting.set(key, { descriptions: [description], hasMessage: false, hasValue: false });
    else waiting.descriptions.push(description);
    return description;
  }

  add(key: string, { depth, text, isValue }: Observation<'errorMessage'>): void {
    const waiting = this.#waiting.get(key)!;
    // A value is the whole message, of which a failure writes only the literals.
    if (waiting.hasValue && !isValue) return;
    waiting.hasValue = isValue;
    waiting.hasMessage = true;
    for (const description of waiting.descriptions) {
      const { facts, causes } = description;
      if (depth === 0) description.facts = { ...facts, text };
      else if (depth <= causes.length) causes[depth - 1] = { ...causes[depth - 1], text };
    }
  }
}

const byActivity = oncePerTrace((trace) => Map.groupBy(recordedErrorsOf(trace), ({ activity }) => activity));

export function errorsOfActivity(trace: Trace, span: SpanIndex): readonly RecordedError[] {
  return byActivity(trace).get(span) ?? [];
}

const byTask = oncePerTrace((trace) => {
  const found = new Map<TaskIndex, Set<RecordedError>>();
  for (const error of recordedErrorsOf(trace))
    for (const { task, step } of error.steps) if (step !== 'returned') entryOf(found, task, () => new Set()).add(error);
  return found;
});

/** Those that a task, or a synchronous function that it called, has thrown or caught. */
export function errorsOfTask(trace: Trace, task: TaskIndex): readonly RecordedError[] {
  return [...(byTask(trace).get(task) ?? [])];
}

/** The error with which an async function has ended. */
export function rejectionOf(trace: Trace, task: TaskIndex): RecordedError | undefined {
  return errorsOfTask(trace, task).find(({ steps }) => steps.some((step) => step.task === task && step.endsTask));
}

/** `DatabaseError [23505]: duplicate key …` on one line. A string is quoted. A value without a text has only its type. */
export function errorText({ className, errorCode, text }: ErrorFacts): string {
  const oneLine = text.replaceAll(/\s+/g, ' ').trim();
  const message = oneLine.length > maxTextLength ? `${oneLine.slice(0, maxTextLength - 1)}…` : oneLine;
  if (className === 'string' && message !== '') return `"${message}"`;
  const name = errorCode === '' || message.includes(errorCode) ? className : `${className} [${errorCode}]`;
  return message === '' ? name : `${name}: ${message}`;
}

function stepOf(trace: Trace, { step, task, timeNs, source, isAwaited, returnedNs }: Observation<'errorStep'>): StepOfError {
  const wait = isAwaited ? lastWaitEndedBy(trace, task, timeNs) : -1;
  const endsTask = (step === 'left' || step === 'left handler') && trace.tasks.source[task] === source;
  return { step, task, timeNs: returnedNs || timeNs, source, awaitSource: wait < 0 ? 0 : trace.waits.source[wait], endsTask };
}

/** For an error that has passed no probe, because a package has created it and the handler has returned its promise. */
function stepOfResult({ task, timeNs, source }: Observation<'handlerFailed'>): StepOfError {
  return { step: 'returned', task, timeNs, source, awaitSource: 0, endsTask: false };
}

function findThrow(trace: Trace, created: ErrorFacts, first: StepOfError): SourceIndex {
  if (first.step === 'thrown') return first.source;
  if (isUserSource(trace, created.source)) return created.source;
  return first.awaitSource || first.source;
}

function activityOfStep(trace: Trace, { task, timeNs, arrivalNs, isArrivalExact, returnedNs }: Observation<'errorStep'>): SpanIndex {
  const thread = trace.tasks.thread[task];
  if (arrivalNs > 0) return requestArrivedAt(trace, thread, arrivalNs, isArrivalExact);
  const owner = returnedNs > 0 ? ownerOfMoment(trace, thread, returnedNs) : ownerAt(trace, task, timeNs);
  if (owner === null) return -1;
  // The callback of a shared connection is presumed to work for the activity that has opened it.
  return owner.basis === 'recorded' || countOpen(trace, thread, returnedNs || timeNs) <= 1 ? owner.span : -1;
}

/** `isExact`: whether the request had no record yet. Otherwise its record was written a moment after it arrived. −1 if it has none. */
export function requestArrivedAt(trace: Trace, thread: number, arrivalNs: Nanoseconds, isExact: boolean): SpanIndex {
  const own = activitiesOf(trace)[thread];
  const span = own[countBefore(own.length, (at) => trace.spans.startNs.at(own[at]) < arrivalNs - roundingNs)] ?? -1;
  // Under load, a request that succeeds can remain without a record.
  return span >= 0 && isExact && trace.spans.startNs.at(span) > arrivalNs + roundingNs ? -1 : span;
}

const endsByThread = oncePerTrace((trace) =>
  activitiesOf(trace).map((own) => Float64Array.from(own, (span) => trace.spans.endNs.at(span) || Number.POSITIVE_INFINITY).sort()),
);

function countOpen(trace: Trace, thread: number, atNs: Nanoseconds): number {
  const activities = activitiesOf(trace)[thread];
  const ends = endsByThread(trace)[thread];
  const started = countBefore(activities.length, (at) => trace.spans.startNs.at(activities[at]) <= atNs);
  return started - countBefore(ends.length, (at) => ends[at] < atNs);
}
