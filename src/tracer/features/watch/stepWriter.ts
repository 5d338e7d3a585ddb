// Writes the steps of the sampled calls as records.

import { performance } from 'node:perf_hooks';
import { codeIn } from '../../../model/facts/fields.ts';
import { observationTypes } from '../../../model/facts/observations.ts';
import { claimKinds } from '../../../model/kinds/claimKinds.ts';
import { unknownAwaited } from '../../../model/wire/records.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { AwaitedCalls } from './awaitedCalls.ts';
import * as stepKinds from './stepKinds.ts';

const { nodeTiming } = performance;
const sharedContext = codeIn(claimKinds, 'shared context');

export class StepWriter {
  /** Whether a reader takes some task as running, or may do so. */
  isTurnOpen = false;
  #isMainScript = false;
  readonly #recorder: Recorder;
  readonly #awaitedCalls: AwaitedCalls;
  readonly #ownClaim: number;
  /** The recorded calls that have not returned yet, the innermost last: for each its task, site and promise. */
  readonly #calls: number[] = [];
  #callsLength = 0;
  /** The promise of the call that the last record has returned from; 0 if there is none. */
  #returnedPromise = 0;
  #returnedSite = 0;

  constructor(recorder: Recorder, awaitedCalls: AwaitedCalls, followsContext: boolean) {
    this.#recorder = recorder;
    this.#awaitedCalls = awaitedCalls;
    this.#ownClaim = codeIn(claimKinds, followsContext ? 'context' : 'callback');
  }

  /** To be called at the start of level `watch`, when no async function is running. */
  start(): void {
    this.#callsLength = this.#returnedPromise = 0;
    this.#isMainScript = nodeTiming.loopStart < 0;
    this.isTurnOpen = true;
  }

  /** The time is the clock's last reading. `followsDropped`: the probe before this one belongs to a call without records. */
  write(kind: number, task: number, site: number, followsDropped: boolean): void {
    const returned = followsDropped ? 0 : this.#returnedPromise;
    this.#returnedPromise = 0;
    if (kind === stepKinds.turnEnd) return this.#endTurn();
    this.isTurnOpen = true;
    if (kind === stepKinds.enter) return this.#writeEnter(task, site);
    const { clock } = this.#recorder;
    const writer = this.#recorder.begin();
    if (kind === stepKinds.resume) return writer.at(clock).resumeNow(task);
    if (kind === stepKinds.throwing) return writer.throwing(task);
    if (kind === stepKinds.returnPromise) return writer.returnPromise(task, 0);
    if (kind === stepKinds.resumeYield) return writer.resumeYield(clock.time, task);
    const isAwaited = returned !== 0 && (kind === stepKinds.suspendOnCall || this.#awaitedCalls.isCallOf(site, this.#returnedSite));
    if (kind === stepKinds.exit) writer.at(clock).exitNow(task);
    else writer.at(clock).suspendNow(task, site, isAwaited ? returned : unknownAwaited);
    this.#returnFrom(task);
  }

  /** The call that has just started works for this request or test: see `CurrentActivity.idOfCall`. */
  claim(activity: number): void {
    const kind = activity < 0 ? sharedContext : this.#ownClaim;
    // The fields of the observation, in their order. `Recorder.observe` would look up each of them by its name.
    this.#recorder
      .begin(6)
      .observation(this.#recorder.clock.time, observationTypes.claim.code, 0, [activity < 0 ? -activity : activity, kind]);
  }

  /** The ids up to `task` that have no `enter` record belong to dropped calls. */
  skipTo(task: number): void {
    const count = task - this.#recorder.writtenTasks;
    if (count > 0) this.#recorder.begin().skipTasks(count);
  }

  #endTurn(): void {
    // An earlier time than that of the last record is written as the latter.
    if (this.isTurnOpen) this.#recorder.begin().turnEnd(this.#isMainScript ? this.#recorder.clock.timeOf(nodeTiming.loopStart) : 0);
    this.isTurnOpen = this.#isMainScript = false;
    this.#callsLength = 0;
  }

  /** Each recorded task gets a promise, by which its caller's wait refers to it. */
  #writeEnter(task: number, site: number): void {
    this.skipTo(task - 1);
    const writer = this.#recorder.begin();
    writer.at(this.#recorder.clock).promiseEnterNow(site);
    this.#calls[this.#callsLength++] = task;
    this.#calls[this.#callsLength++] = site;
    this.#calls[this.#callsLength++] = writer.promises;
  }

  #returnFrom(task: number): void {
    const at = this.#callsLength - 3;
    if (at < 0 || this.#calls[at] !== task) return;
    this.#returnedSite = this.#calls[at + 1]!;
    this.#returnedPromise = this.#calls[at + 2]!;
    this.#callsLength = at;
  }
}
