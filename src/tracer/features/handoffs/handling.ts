// One attempt of a job, or the handling of one message or call: an activity from the call of its handler until that has ended.
//
// A queue settles a job after its handler, and can then still refuse the result. Such an activity lasts until both have happened.

import type { OutsideEffect } from '../../../model/schedule/outsideEffects.ts';
import type { InjectableJob, InjectionStep } from '../../../model/schedule/retries.ts';
import type { ActivityOutcome } from '../../../model/vocabulary.ts';
import { getOwnPropertyDescriptor, isProxy } from '../../base/intrinsics.ts';
import type { Activity } from '../../recording/activity.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { RecordedEffect } from '../../sources/outsideEffects.ts';
import { claim, currentActivity } from '../../tasks/currentActivity.ts';
import type { ErrorRecorder } from '../errors/errorRecorder.ts';
import type { ServedActivities } from '../requests/servedActivities.ts';
import type { CallObserver, Delivery, LibraryTraits } from './items.ts';
import type { Keys } from './keys.ts';

export interface HandlingContext {
  readonly recorder: Recorder;
  readonly library: LibraryTraits;
  readonly keys: Keys;
  readonly served: ServedActivities;
  readonly errors: ErrorRecorder;
  /** Those that have no record yet, or may still become a trigger. */
  readonly unchecked: Set<Handling>;
  /** Those whose handler has ended, and which the library has not settled yet. */
  readonly unsettled: Set<Handling>;
  readEffect(effect: OutsideEffect): RecordedEffect | undefined;
  forget(key: NonNullable<Delivery['key']>, handling: Handling): void;
}

/** A batch has the first of these that one of its items has. */
const outcomesBySeverity: readonly ActivityOutcome[] = ['failed', 'retried', 'unknown', 'skipped', 'succeeded'];

/** As an observer, it ends with the call of the handler or with its promise. */
export class Handling implements CallObserver {
  /** What the handler or the library has decided before the end. It replaces a success. */
  outcome: ActivityOutcome = 'succeeded';
  detail = '';
  readonly #context: HandlingContext;
  readonly #delivery: Delivery;
  readonly #id: number;
  readonly #startNs: number;
  readonly #outerId: number;
  #activity: Activity | undefined;
  /** The library's verdicts, by the position of an item. */
  #itemOutcomes: Map<number, ActivityOutcome> | undefined;
  #libraryError: unknown;
  #handlerEnd: { readonly outcome: ActivityOutcome; readonly error: unknown } | undefined;
  #hasEnded = false;
  #hasExpired = false;

  /** The running code works for it until {@link returned}. */
  constructor(context: HandlingContext, delivery: Delivery) {
    const { recorder, served, unchecked } = context;
    this.#context = context;
    this.#delivery = delivery;
    this.#id = ++recorder.lastActivity;
    this.#startNs = recorder.now();
    this.#outerId = currentActivity.contextId;
    if (served.keepsAtStart(this.#startNs)) this.#record(undefined);
    if (this.#activity === undefined || recorder.triggers.savesSlowRequests) unchecked.add(this);
    if (this.#activity === undefined) recorder.requestFlush();
    claim(recorder, this.#id, this.#activity !== undefined);
  }

  returned(): undefined {
    const { recorder } = this.#context;
    currentActivity.leave(this.#outerId);
    if (recorder.hasFullDetail && !this.#hasEnded) recorder.observe('handlerReturned', 0, { activity: this.#id });
  }

  fulfilled(): void {
    const isUndecided = this.outcome === 'succeeded' && this.#delivery.lacksAck?.() === true;
    this.#endHandler(isUndecided ? 'unknown' : this.outcome);
  }

  rejected(error: unknown): void {
    const isDecided = this.outcome !== 'succeeded';
    if (isDecided) this.#endHandler(this.outcome, error);
    else this.#endHandler(this.#delivery.willRetry?.(error) ? 'retried' : 'failed', error);
  }

  lost(): void {
    this.#endHandler(this.outcome === 'succeeded' ? 'unknown' : this.outcome);
  }

  /** The library's verdict on all items that have none yet. `error`: the library's own, which counts if the handler has thrown none. */
  settle(outcome: ActivityOutcome, error?: unknown): void {
    for (let item = 0; item < this.#delivery.items.length; item++) this.settleItem(item, outcome, error);
  }

  /** Only the first verdict on an item counts. */
  settleItem(item: number, outcome: ActivityOutcome, error?: unknown): void {
    this.#itemOutcomes ??= new Map();
    if (this.#itemOutcomes.has(item)) return;
    this.#itemOutcomes.set(item, outcome);
    if (!this.#hasExpired) this.#libraryError ??= error;
    this.#endIfSettled();
  }

  /** The library will give no verdict. A failure of the handler is still known, but its success may be lost. */
  leaveUnsettled(): void {
    const outcome = this.#handlerEnd?.outcome ?? 'unknown';
    this.settle(outcome === 'succeeded' ? 'unknown' : outcome);
  }

  /** The library can't store what the handler has returned. That is a failure, also if the thread ends before the library's verdict. */
  refuseResult(error: unknown): void {
    if (this.#handlerEnd?.outcome === 'succeeded') this.#handlerEnd = { outcome: 'failed', error };
  }

  /** The library or the caller no longer waits for the handler. */
  expire(): void {
    if (this.#hasEnded || this.#hasExpired || this.#handlerEnd !== undefined) return;
    this.#hasExpired = true;
    const { recorder, served } = this.#context;
    if (this.#activity === undefined && served.keepsAtEnd(recorder.now() - this.#startNs, true, false)) this.#record(this.#startNs);
    if (this.#activity !== undefined) recorder.observe('handlerExpired', 0, { activity: this.#id });
  }

  /** Only the first call counts. `error`: undefined if it is unknown. */
  end(outcome: ActivityOutcome, error?: unknown): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    const { recorder, served, errors, unchecked, unsettled, forget } = this.#context;
    unchecked.delete(this);
    unsettled.delete(this);
    if (this.#delivery.key !== undefined) forget(this.#delivery.key, this);

    const hasFailed = outcome === 'failed' || outcome === 'retried';
    const durationNs = recorder.now() - this.#startNs;
    if (!served.keepsAtEnd(durationNs, hasFailed, this.#activity !== undefined)) {
      served.omitted.add(outcome === 'failed');
      return;
    }
    const activity = this.#activity ?? this.#record(this.#startNs);
    const hasError = hasFailed && error !== undefined;
    if (hasError && errors.takeBudget(0)) recorder.observe('handlerFailed', 0, { activity: this.#id, error: errors.recordFailure(error) });
    this.#itemOutcomes?.forEach((own, item) => {
      if (own !== outcome) recorder.observe('batchItemEnded', 0, { activity: this.#id, item, outcome: own });
    });
    recorder.endActivity(activity, { outcome, detail: this.detail || (hasFailed && this.#hasExpired ? 'expired' : '') });
    served.reportEnd(durationNs, activity.name);
  }

  /** For `explore --retry`. Undefined if it has no record, or its description does not say when it runs again. */
  describeJob(): Pick<InjectableJob, 'kind' | 'retries'> | undefined {
    const retries = this.#delivery.findRetries?.();
    return retries && this.#activity && { kind: this.#activity.name, retries };
  }

  recordInjection(step: InjectionStep, test: string, effect: string): void {
    this.#context.recorder.observe('injectionStep', 0, { step, activity: this.#id, test, effect });
  }

  /** See `EffectRecorder`. */
  recordEffect(effect: OutsideEffect): boolean {
    const read = this.#context.readEffect(effect);
    if (read === undefined) return false;
    this.#context.recorder.observe('outsideEffect', read.site, { activity: this.#id, effect: effect.kind, target: read.target });
    return true;
  }

  /** Records and reports it if it takes long, because it may never end. */
  check(nowNs: number): void {
    const { recorder, served, unchecked } = this.#context;
    const ageNs = nowNs - this.#startNs;
    const isOverdue = recorder.triggers.isOverdueRequest(ageNs);
    if (this.#activity === undefined && (isOverdue || served.keepsWhileOpen(ageNs))) this.#record(this.#startNs);
    if (isOverdue) recorder.triggers.onOpenRequest(ageNs, this.#activity!.name);
    if (isOverdue || (this.#activity !== undefined && !recorder.triggers.savesSlowRequests)) unchecked.delete(this);
  }

  #endHandler(outcome: ActivityOutcome, error?: unknown): void {
    if (this.#hasEnded || this.#handlerEnd !== undefined) return;
    this.#handlerEnd = { outcome, error };
    if (!this.#delivery.isSettledByLibrary) return void this.end(outcome, error);
    this.#context.unsettled.add(this);
    this.#endIfSettled();
  }

  #endIfSettled(): void {
    if (this.#handlerEnd === undefined || this.#itemOutcomes?.size !== this.#delivery.items.length) return;
    const outcomes = [...this.#itemOutcomes.values()];
    this.end(outcomesBySeverity.find((each) => outcomes.includes(each))!, this.#handlerEnd.error ?? this.#libraryError);
  }

  /** `startNs`: if it has started earlier. Its payloads then link nothing, because later sends would count as candidates. */
  #record(startNs: number | undefined): Activity {
    const { recorder, library, keys } = this.#context;
    const { items, name, title = items[0]!.channel, subscriber, handler } = this.#delivery;
    const hashesPayloads = startNs === undefined && recorder.hasFullDetail;
    const rows = items.map((item) => ({
      handoff: library.kind,
      library: library.name,
      channel: keys.nameOf(item.channel, library.hasDataInChannels),
      channelKey: keys.ofChannel(item),
      idKey: keys.of(item, item.id),
      payloadKey: hashesPayloads ? keys.ofPayload(item) : 0,
      hasOwnMessage: library.hasOwnMessages === true,
      activity: this.#id,
      attempt: item.attempt,
      subscriber: keys.ofSubscriber(subscriber),
      handler: nameOfFunction(handler),
    }));
    const shown = keys.nameOf(title, library.hasDataInChannels && title === items[0]!.channel);
    const ofJob = name ? keys.nameOf(name, true) : library.name;
    this.#activity = recorder.startActivity(library.kind, ofJob === library.name ? shown : `${shown}/${ofJob}`, startNs, this.#id);
    for (const row of rows) recorder.observe('handoffReceived', 0, row, true);
    return this.#activity;
  }
}

/** Empty if it has none. */
export function nameOfFunction(handler: unknown): string {
  const name: unknown = typeof handler === 'function' && !isProxy(handler) ? getOwnPropertyDescriptor(handler, 'name')?.value : '';
  return typeof name === 'string' ? name.replace(/^bound ?/, '') : '';
}
