// One operation: an activity from the moment at which its framework starts to run it, until the framework has its result.

import { entryOf } from '../../../../model/entryOf.ts';
import type { ActivityOutcome } from '../../../../model/vocabulary.ts';
import { nameError } from '../../../base/describeError.ts';
import { makeRoom } from '../../../base/refusals.ts';
import type { Activity } from '../../../recording/activity.ts';
import type { Recorder } from '../../../recording/recorder.ts';
import type { Context } from '../../../tasks/asyncResources.ts';
import { currentActivity } from '../../../tasks/currentActivity.ts';
import type { ErrorRecorder } from '../../errors/errorRecorder.ts';
import { markFailed, type ServedActivities } from '../../requests/servedActivities.ts';

export interface OperationContext {
  readonly recorder: Recorder;
  readonly served: ServedActivities;
  readonly errors: ErrorRecorder;
  /** Undefined in Node.js 22. */
  readonly current: Context<Operation | undefined> | undefined;
  /** The open operations that have no record yet. */
  readonly unrecorded: Set<Operation>;
  /** By the id of a recent activity. */
  readonly tallies: Map<number, Tally>;
}

/** Counts the operations that a client has asked for in one activity. */
interface Tally {
  count: number;
}

export interface OperationStart {
  /** With its type, as in `mutation addItem`. */
  readonly name: string;
  /** Whether a client has asked for it. A model calls a tool, and the server sends the events of a subscription. */
  readonly isRequested: boolean;
}

/** So many show whether a request has one operation, and which. They need no budget, because that of the requests limits them. */
const namingOperations = 2;
const maxTallies = 1000;

export class Operation {
  readonly #context: OperationContext;
  readonly #start: OperationStart;
  readonly #id: number;
  readonly #startNs: number;
  /** The request, job or test; 0 if there is none, or it is unknown. */
  readonly #ownerId: number;
  /** The operation in which it runs, or else its owner. */
  readonly #outerId: number;
  readonly #tally: Tally | undefined;
  /** Is kept only until {@link returned}, so that a chain of operations does not stay in memory. */
  #previous: Operation | undefined;
  #activity: Activity | undefined;
  #hasEnded = false;

  /** The running code works for it until {@link returned}. */
  constructor(context: OperationContext, start: OperationStart) {
    const { recorder, served, current, unrecorded } = context;
    const previous = current?.read();
    this.#context = context;
    this.#start = start;
    this.#id = ++recorder.lastActivity;
    this.#startNs = recorder.now();
    this.#ownerId = currentActivity.certainId;
    this.#previous = previous;
    const isNested = previous !== undefined && previous.#ownerId === this.#ownerId && recorder.isOpen(previous.#id);
    this.#outerId = isNested ? previous.#id : this.#ownerId;
    current?.enter(this);
    this.#tally = start.isRequested && this.#outerId > 0 ? countIn(context.tallies, this.#outerId) : undefined;

    // Under load, the sampled operations must be those of the sampled requests.
    const isOwnerOmitted = this.#ownerId > 0 && this.#ownerId <= currentActivity.lastOmittedId && !recorder.isOpen(this.#ownerId);
    if (this.#namesOwner || (!isOwnerOmitted && served.keepsAtStart(this.#startNs))) this.#record(undefined);
    else {
      unrecorded.add(this);
      recorder.requestFlush();
    }
  }

  /** The framework continues with its own work. As an observer, it then waits for no promise. */
  returned(): null {
    const { recorder, current } = this.#context;
    current?.enter(this.#previous);
    this.#previous = undefined;
    if (recorder.hasFullDetail && this.#activity !== undefined) recorder.observe('handlerReturned', 0, { activity: this.#id });
    return null;
  }

  succeed(): void {
    this.#end('succeeded');
  }

  fail(error: unknown): void {
    this.#end('failed', '', error);
  }

  /** Like a status 4xx. The message of such an error quotes the input, so only its class and `code` are recorded. */
  refuse(error: unknown, code: string): void {
    this.withhold(error);
    this.#end('succeeded', code === '' ? nameError(error) : `${nameError(error)} [${code}]`);
  }

  /** For a further mistake of the client. */
  withhold(error: unknown): void {
    this.#context.errors.withhold(error);
  }

  /** Its caller has given up, for example because the client has left. */
  abort(): void {
    this.#end('unknown');
  }

  /** It may never end. */
  recordIfSlow(nowNs: number): void {
    if (this.#context.served.keepsWhileOpen(nowNs - this.#startNs)) this.#record(this.#startNs);
  }

  get #namesOwner(): boolean {
    const isAmongFirst = this.#tally !== undefined && this.#tally.count <= namingOperations;
    return isAmongFirst && this.#outerId === this.#ownerId && this.#context.recorder.isOpen(this.#ownerId);
  }

  /** Only the first call counts. */
  #end(outcome: ActivityOutcome, detail = '', error?: unknown): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    const { recorder, served, errors, unrecorded } = this.#context;
    unrecorded.delete(this);

    const hasFailed = outcome === 'failed';
    if (hasFailed && this.#start.isRequested) markFailed(this.#outerId);
    // A request gets its record late if it turns out to be slow.
    const isNeeded = this.#activity !== undefined || this.#namesOwner;
    if (!served.keepsAtEnd(recorder.now() - this.#startNs, hasFailed, isNeeded)) return served.omitted.add(hasFailed);

    const activity = this.#activity ?? this.#record(this.#startNs);
    if (hasFailed && errors.takeBudget(0)) recorder.observe('handlerFailed', 0, { activity: this.#id, error: errors.recordFailure(error) });
    recorder.endActivity(activity, { outcome, detail });
  }

  /** `startNs`: if it has started earlier. Its work then stays with its owner. */
  #record(startNs: number | undefined): Activity {
    const { recorder, unrecorded } = this.#context;
    const { name, isRequested } = this.#start;
    unrecorded.delete(this);
    recorder.observe('operationOpened', 0, { activity: this.#id, outer: this.#outerId, isRequested, requested: this.#tally?.count ?? 0 });
    this.#activity = recorder.startActivity('operation', name, startNs, this.#id);
    return this.#activity;
  }
}

function countIn(tallies: Map<number, Tally>, activity: number): Tally {
  makeRoom(tallies, maxTallies, null);
  const tally = entryOf(tallies, activity, () => ({ count: 0 }));
  tally.count++;
  return tally;
}
