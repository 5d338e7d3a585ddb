// Records each HTTP request of a client as an activity, from its creation until the end of its response.

import { statusOf } from '../../../model/wire/responses.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Activity, ActivityResult } from '../../recording/activity.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { topicOf } from '../../sources/topics.ts';
import { createNameLimit, normalizePath, urlPathOf } from '../requests/frameworkRoutes.ts';
import { RequestBudget } from '../requests/requestBudget.ts';
import { CallTargets, type Target } from './callTargets.ts';

export interface Destination {
  readonly method: string;
  /** With the port, unless that is the default. */
  readonly host: string;
  /** With the query string. */
  readonly path: string;
}

interface Call extends Destination {
  readonly startNs: number;
  /** Undefined for a call over the budget. */
  readonly activity: Activity | undefined;
  readonly target: Target | undefined;
  status: number;
}

/** A call over the budget is recorded after all if it takes longer than this, or fails. */
const slowNs = 100e6;
const timeoutStatus = 408;
const rateLimitStatus = 429;

/** `request`: the object that stands for a call in its client. */
export class OutgoingCalls {
  readonly #recorder: Recorder;
  readonly #calls = new WeakMap<object, Call>();
  readonly #targets: CallTargets;
  readonly #name = createNameLimit();
  readonly #budget = new RequestBudget(() =>
    this.#recorder.note('Under load, the lanes of outgoing calls show only slow or failed calls, and samples of the others.'),
  );
  readonly #lateBudget = new RequestBudget(() => this.#recorder.note('Some slow or failed outgoing calls are missing from their lanes.'));

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    this.#targets = new CallTargets(recorder);
  }

  /** `length`: of its body, if known. Returns the time of its start; 0 if it has no record. */
  start(request: object, { method, host, path }: Destination, length: unknown): number {
    const recorder = this.#recorder;
    const isRecorded = this.#budget.take(recorder.now(), !recorder.hasFullDetail);
    const activity = isRecorded ? recorder.startActivity('outgoing', this.#nameOf({ method, host, path })) : undefined;
    const startNs = recorder.clock.time;
    if (isRecorded && recorder.hasFullDetail) topicOf('callStarted').publish();
    // Only level `full` has the causes that show whether a call is a retry.
    const key = isRecorded && recorder.hasFullDetail && `${method} ${host} ${path} ${typeof length === 'number' ? length : ''}`;
    this.#calls.set(request, {
      method,
      host,
      path,
      startNs,
      activity,
      target: key ? this.#targets.open(key, startNs) : undefined,
      status: 0,
    });
    return isRecorded ? startNs : 0;
  }

  /** It has got a connection, and was written to it. */
  send(request: object): void {
    const call = this.#recorder.hasFullDetail ? this.#calls.get(request) : undefined;
    if (call?.activity !== undefined) this.#recorder.observe('callSent', 0, { callNs: call.startNs });
  }

  /** The header of its response has arrived. */
  respond(request: object, status: number): void {
    const call = this.#calls.get(request);
    if (call === undefined) return;
    call.status = statusOf(status);
    if (call.activity !== undefined) this.#recorder.begin().activityStatus(call.activity.id, call.status);
    if (call.activity !== undefined && this.#recorder.hasFullDetail) this.#recorder.observe('callAnswered', 0, { callNs: call.startNs });
    if (call.target !== undefined && isFailure(status)) this.#targets.fail(call.target, call.startNs);
  }

  /** `error`: undefined if the response is complete. */
  end(request: object, error?: unknown): void {
    const call = this.#calls.get(request);
    if (call === undefined) return;
    this.#calls.delete(request);
    const recorder = this.#recorder;
    const result = resultOf(call.status, error === undefined ? '' : nameOfError(error));
    const hasFailed = result.outcome === 'failed';
    if (call.target !== undefined) {
      if (hasFailed) this.#targets.fail(call.target, call.startNs);
      this.#targets.close(call.target, call.startNs);
    }
    const isLate = (): boolean => (hasFailed || recorder.now() - call.startNs > slowNs) && this.#lateBudget.take(recorder.clock.time);
    const activity = call.activity ?? (isLate() ? recorder.startActivity('outgoing', this.#nameOf(call), call.startNs) : undefined);
    if (activity !== undefined) recorder.endActivity(activity, result);
  }

  #nameOf({ method, host, path }: Destination): string {
    return this.#name(method, host + normalizePath(urlPathOf(path)));
  }
}

function isFailure(status: number): boolean {
  return status >= 500 || status === rateLimitStatus || status === timeoutStatus;
}

/** A program that cancels the body of a good response has what it wanted. */
function resultOf(status: number, error: string): ActivityResult {
  if (isFailure(status)) return { outcome: 'failed', status };
  return error === '' || (status !== 0 && error === 'aborted') ? { outcome: 'succeeded', status } : { outcome: 'failed', detail: error };
}

/** Only a code, because a message can contain the URL. An abort can have any reason. */
function nameOfError(error: unknown): string {
  const code = dataProperty(error, 'code');
  return typeof code === 'string' && /^[A-Z][A-Z_\d]{1,40}$/.test(code) && !code.includes('ABORT') ? code : 'aborted';
}
