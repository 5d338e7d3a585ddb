// Writes the entries of the journal that are kept as records.

import { performance } from 'node:perf_hooks';
import { unknownAwaited } from '../../model/wire/records.ts';
import type { Recorder } from '../recorder.ts';
import type { AwaitedCalls } from './awaitedCalls.ts';

/** `suspendOnCall`: the task awaits the call that has just returned. `returnPromise`: its result may be a promise. */
export const entryKinds = {
  enter: 0,
  resume: 1,
  resumeYield: 2,
  suspend: 3,
  suspendOnCall: 4,
  throwing: 5,
  returnPromise: 6,
  exit: 7,
  turnEnd: 8,
} as const;

const { nodeTiming } = performance;

export class EntryWriter {
  /** Whether a reader takes some task as running, or may do so. */
  isTurnOpen = false;
  /** How many calls have been recorded. */
  recordedCalls = 0;
  #isMainScript = false;
  readonly #recorder: Recorder;
  readonly #awaitedCalls: AwaitedCalls;
  readonly #followsContext: boolean;
  /** The recorded calls that have not returned yet, the innermost last: for each its task, site and promise. */
  readonly #calls: number[] = [];
  #callsLength = 0;
  /** The promise of the call that the last record has returned from; 0 if there is none. */
  #returnedPromise = 0;
  #returnedSite = 0;

  constructor(recorder: Recorder, awaitedCalls: AwaitedCalls, followsContext: boolean) {
    this.#recorder = recorder;
    this.#awaitedCalls = awaitedCalls;
    this.#followsContext = followsContext;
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
    if (kind === entryKinds.turnEnd) return this.#endTurn();
    this.isTurnOpen = true;
    if (kind === entryKinds.enter) return this.#writeEnter(task, site);
    const { clock } = this.#recorder;
    const writer = this.#recorder.begin();
    if (kind === entryKinds.resume) return writer.at(clock).resumeNow(task);
    if (kind === entryKinds.throwing) return writer.throwing(task);
    if (kind === entryKinds.returnPromise) return writer.returnPromise(task, 0);
    if (kind === entryKinds.resumeYield) return writer.resumeYield(clock.time, task);
    const isAwaited = returned !== 0 && (kind === entryKinds.suspendOnCall || this.#awaitedCalls.isCallOf(site, this.#returnedSite));
    if (kind === entryKinds.exit) writer.at(clock).exitNow(task);
    else writer.at(clock).suspendNow(task, site, isAwaited ? returned : unknownAwaited);
    this.#returnFrom(task);
  }

  /** The call that has just started works for this request or test: see `CurrentActivity.idOfCall`. */
  claim(activity: number): void {
    this.#recorder.observe(
      'claim',
      0,
      activity < 0 ? { activity: -activity, claim: 'shared context' } : { activity, claim: this.#followsContext ? 'context' : 'callback' },
      true,
    );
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
    this.recordedCalls++;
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
