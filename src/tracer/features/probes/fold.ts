// Folds the calls and promises below one recorded call, its root, into that call.
//
// Their steps are held back while the root is in progress. If all of them are over when its promise settles, they are dropped, and the root
// is recorded as if it had never suspended. If anything else needs a record before, the steps are run, and leave their usual records.

import { tickNs } from '../../../model/contract/levels.ts';
import { ranSinceReading } from '../../base/clock.ts';
import { PromiseStamp } from '../../base/promiseStamp.ts';
import { requireStack } from '../../base/stackOverflow.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { PromiseHooks } from '../../tasks/promiseHooks.ts';
import { HeldSteps, type Step } from './heldSteps.ts';
import type { Probes } from './probes.ts';

const phases = {
  /** The root runs, and has not suspended yet. */
  start: 0,
  /** It has suspended or ended, and returns to its caller. */
  returning: 1,
  /** The caller has suspended, and the rest of its microtask runs. These steps are never dropped. */
  caller: 2,
  /** The further microtasks. */
  later: 3,
} as const;
type Phase = (typeof phases)[keyof typeof phases];

const maxSteps = 8192;

/** `sites`: that of the root, and then those of the `calls` below it. */
type FoldListener = (isDropped: boolean, steps: number, sites: readonly number[], calls: number) => void;

/** Each method that takes a step returns whether it has held it. If not, the fold has ended, and the caller must record the step. */
export class Fold {
  readonly #recorder: Recorder;
  readonly #probes: Probes;
  readonly #hooks: Required<PromiseHooks>;
  readonly #onEnd: FoldListener;
  readonly #steps: HeldSteps;
  readonly #sites: number[] = [];
  readonly #promises: unknown[] = [];
  #promiseCount = 0;
  #pendingPromises = 0;
  #calls = 0;
  /** With the root. */
  #openCalls = 0;
  #root = 0;
  #rootPromise = 0;
  #phase: Phase = phases.start;
  /** The steps of the caller. */
  #callerFrom = 0;
  #callerTo = 0;
  /** In a later microtask: its promise. */
  #reaction: Promise<unknown> | undefined;
  /** -0 makes V8 store these fields as doubles from the start. */
  #startNs = -0;
  /** The last time at which the fold was not slow, and how many steps count as done by then. */
  #checkedNs = -0;
  #checkedSteps = 0;

  constructor(recorder: Recorder, probes: Probes, hooks: Required<PromiseHooks>, onEnd: FoldListener) {
    this.#recorder = recorder;
    this.#probes = probes;
    this.#hooks = hooks;
    this.#onEnd = onEnd;
    this.#steps = new HeldSteps(recorder.clock);
  }

  /** To be called right after the record of the root's start. */
  open(task: number, site: number): void {
    this.#root = task;
    this.#sites[0] = site;
    this.#rootPromise = this.#recorder.promises;
    this.#phase = phases.start;
    this.#openCalls = 1;
    this.#calls = this.#pendingPromises = this.#checkedSteps = this.#callerFrom = this.#callerTo = 0;
    this.#startNs = this.#checkedNs = this.#recorder.clock.time;
    this.#recorder.clock.ran = ranSinceReading.program;
    this.#recorder.fold = this;
  }

  /** @returns the id that the call gets if it is recorded after all; 0 if the fold has ended */
  enter(probe: Step, site: number): number {
    if (!this.hold(probe, site)) return 0;
    this.#sites[++this.#calls] = site;
    this.#openCalls++;
    return this.#root + this.#calls;
  }

  /** For any step of a call below the root, or of the root. */
  hold(probe: Step, a: unknown, b?: unknown): boolean {
    if (this.#phase === phases.returning || this.#phase === phases.caller || this.#steps.count >= maxSteps) return this.write();
    this.#steps.add(probe, a, b);
    return true;
  }

  resume(probe: Step, task: number): boolean {
    if (!this.hold(probe, task)) return false;
    // The time from here on is that of this call.
    this.#checkedSteps = this.#steps.count;
    return true;
  }

  suspend(probe: Step, task: number, site: number, value: unknown): boolean {
    if (this.#phase === phases.returning) {
      this.#phase = phases.caller;
      this.#callerFrom = this.#steps.count;
    }
    this.#steps.add(probe, task, site, value);
    if (task === this.#root && this.#phase === phases.start) this.#checkTime(phases.returning);
    return true;
  }

  exit(probe: Step, task: number): boolean {
    if (!this.hold(probe, task)) return false;
    this.#openCalls--;
    if (task === this.#root && this.#phase === phases.start) this.#checkTime(phases.returning);
    return true;
  }

  init(promise: Promise<unknown>, parent: Promise<unknown> | undefined): boolean {
    if (this.#phase !== phases.caller) {
      if (parent !== undefined && !this.#has(parent) && !this.#isOfRoot(parent)) return this.write();
      this.#promises[this.#promiseCount++] = promise;
      this.#pendingPromises++;
    }
    this.#steps.add(this.#hooks.init, promise, parent);
    return true;
  }

  before(promise: Promise<unknown>): boolean {
    if (!this.#has(promise) && !this.#isOfRoot(promise)) return this.write();
    this.#recorder.clock.ran = ranSinceReading.program;
    this.#reaction = promise;
    return this.hold(this.#hooks.before, promise);
  }

  after(promise: Promise<unknown>): boolean {
    if (this.#phase < phases.caller) return this.write();
    this.#steps.add(this.#hooks.after, promise);
    if (this.#phase === phases.caller) this.#callerTo = this.#steps.count;
    this.#checkTime(phases.later);
    this.#recorder.clock.ran = ranSinceReading.microtasks;
    return true;
  }

  settled(promise: Promise<unknown>): boolean {
    // Node.js can settle a promise in a later turn of the event loop, outside of any callback.
    if (this.#recorder.clock.ran === ranSinceReading.microtasks) return this.write();
    if (this.#has(promise)) {
      if (this.#phase === phases.caller) return this.write();
      this.#pendingPromises--;
    } else if (this.#isOfRoot(promise)) return this.#drop(promise);
    else if (this.#phase !== phases.caller) return this.write();
    this.#steps.add(this.#hooks.settled, promise);
    return true;
  }

  /** Ends the fold, and records its steps. Those up to the last check get its time, so the root has the time before. */
  write(): false {
    requireStack();
    const steps = this.#steps;
    const { time } = this.#recorder.clock;
    this.#recorder.fold = undefined;
    steps.run(0, this.#checkedSteps, this.#checkedNs);
    steps.run(this.#checkedSteps, steps.count, time);
    this.#end(false);
    return false;
  }

  #drop(rootPromise: Promise<unknown>): boolean {
    const recorder = this.#recorder;
    const reaction = this.#reaction;
    // The promise of the running microtask settles at its end.
    if (this.#openCalls !== 0 || this.#phase === phases.caller || this.#pendingPromises !== (reaction === undefined ? 0 : 1))
      return this.write();
    if (recorder.now() - this.#startNs > tickNs) return this.write();
    recorder.fold = undefined;
    recorder.clock.ran = ranSinceReading.instant;
    this.#probes.x(this.#root);
    this.#hooks.settled(rootPromise);
    if (reaction !== undefined) {
      this.#steps.run(this.#callerFrom, this.#callerTo, recorder.clock.time);
      recorder.startReaction(reaction);
      recorder.markReactionAsContinuation();
    }
    this.#end(true);
    return true;
  }

  #checkTime(next: Phase): void {
    this.#phase = next;
    const timeNs = this.#recorder.now();
    if (timeNs - this.#startNs > tickNs) return void this.write();
    this.#checkedNs = timeNs;
    this.#checkedSteps = this.#steps.count;
  }

  #end(isDropped: boolean): void {
    const { count } = this.#steps;
    this.#steps.clear();
    while (this.#promiseCount > 0) this.#promises[--this.#promiseCount] = undefined;
    this.#reaction = undefined;
    this.#onEnd(isDropped, count, this.#sites, this.#calls);
  }

  /** Nearly always one of the last few. */
  #has(promise: Promise<unknown>): boolean {
    for (let at = this.#promiseCount - 1; at >= 0; at--) if (this.#promises[at] === promise) return true;
    return false;
  }

  #isOfRoot(promise: Promise<unknown>): boolean {
    return PromiseStamp.of(promise) === this.#rootPromise;
  }
}
