// Samples the calls at level `watch`: a call gets records if it is still in progress after a tick, or while anything else is recorded.
//
// A probe only notes its step, with the clock's last reading. It reads the clock if the event loop has turned or a tick has passed, and
// the sampler then looks at the oldest steps. So no timer runs, and an idle program is not woken.

import { tickNs } from '../../../model/contract/levels.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { currentAsyncId } from '../../tasks/asyncResources.ts';
import { type CurrentActivity, currentActivity } from '../../tasks/currentActivity.ts';
import type { AwaitedCalls } from './awaitedCalls.ts';
import { RecentSteps } from './recentSteps.ts';
import * as stepKinds from './stepKinds.ts';
import { siteShift } from './stepLayout.ts';
import { StepWriter } from './stepWriter.ts';
import type { Turns } from './turns.ts';

/** The first probes of each tick read the clock, so that a program with few calls has exact times. They take 0.05% of the tick. */
const exactProbesPerTick = 64;
/** Tasks whose ids differ by a multiple of this share a slot, which can only merge two callbacks into one. */
const slots = 1024;
/** Lower than the id of any task, so its steps are always kept. */
const noTask = 0;

export class Sampler {
  readonly activity: CurrentActivity = currentActivity;
  // Every probe reads these four. V8 takes a field for a constant only if it is written once, which `declare` makes true.
  declare private readonly recorder: Recorder;
  declare private readonly turnCount: Int32Array;
  declare private readonly tickCount: Int32Array;
  declare private readonly steps: RecentSteps;
  readonly #turns: Turns;
  readonly #writer: StepWriter;
  #turn = 0;
  /** The sum of both counts at the last reading of the clock. −1 if the next probe must read it anyway. */
  #countsRead = -1;
  #exactProbes = 0;
  // -0 makes V8 store these fields as doubles from the start.
  #tickEndNs = -0;
  /** When the oldest step has outlived a tick. Infinite if there is none. */
  #dueNs = Number.POSITIVE_INFINITY;
  #firstTaskOfTurn = 0;
  #asyncId = 0;
  /** By slot of a task: the last turn in which it resumed. */
  readonly #resumedIn = new Int32Array(slots);

  constructor(recorder: Recorder, turns: Turns, awaitedCalls: AwaitedCalls) {
    this.recorder = recorder;
    this.#turns = turns;
    this.turnCount = turns.count;
    this.tickCount = turns.tickCount;
    this.#writer = new StepWriter(recorder, awaitedCalls, this.activity.followsContext);
    this.steps = new RecentSteps(recorder, this.#writer);
  }

  /** To be called when no async function is running. */
  start(): void {
    this.#writer.start();
    // A stack overflow in the last `enter` record may have used up an id.
    this.recorder.lastTask = Math.max(this.recorder.lastTask, this.recorder.writtenTasks);
    this.steps.firstTask = this.recorder.lastTask + 1;
    this.#startTurn();
  }

  isRecorded(task: number): boolean {
    return task < this.steps.firstTask;
  }

  /** A call starts. @returns its task id */
  enter(site: number): number {
    this.#prepare();
    // All microtasks have the async id 0.
    const callback = currentAsyncId();
    if (callback !== 0 && callback !== this.#asyncId) {
      this.#asyncId = callback;
      this.#startCallback();
    }
    const recorder = this.recorder;
    this.steps.setActivity(this.activity.idOfCall(callback));
    // The last call: after a stack overflow between the step and the increment, two steps would have one id.
    this.steps.add(stepKinds.enter | (site << siteShift), recorder.lastTask + 1);
    return ++recorder.lastTask;
  }

  resume(task: number): void {
    this.#prepare();
    if (task < this.#firstTaskOfTurn) this.#resumeEarlier(task);
    this.steps.add(stepKinds.resume, task);
  }

  /** Only a callback of this turn can have ended a wait of an earlier one. */
  #resumeEarlier(task: number): void {
    if (this.#resumedIn[task & (slots - 1)] === this.#turn) return;
    this.#resumedIn[task & (slots - 1)] = this.#turn;
    this.#startCallback();
  }

  #startCallback(): void {
    this.#turns.startCallback();
    // The record of a stall has written all steps, so the next one needs a due time.
    if (this.#dueNs === Number.POSITIVE_INFINITY) this.#sample();
  }

  /** `code`: one of `stepKinds`, and the site from bit `siteShift` on. */
  add(code: number, task: number): void {
    this.#prepare();
    this.steps.add(code, task);
  }

  #prepare(): void {
    const steps = this.steps;
    if (this.turnCount[0]! + this.tickCount[0]! !== this.#countsRead || steps.end >= steps.limit) this.#sample();
  }

  #sample(): void {
    const steps = this.steps;
    // Before the clock, so that a tick in between is not missed.
    const ticks = this.tickCount[0]!;
    const time = this.recorder.clock.read();
    if (this.#endTurnIfOver()) this.#turns.startCallback();
    try {
      // Also the steps that are nearly as old, so that this happens at most ten times in a tick.
      if (time >= this.#dueNs) steps.write(time - 0.9 * tickNs);
    } catch {
      // The stack is almost full, and a later probe tries again. An error here would reject a call that has enough stack itself.
    }
    try {
      if (steps.end >= steps.limit) steps.makeRoom();
    } catch (error) {
      // Caught here, because V8 may lack the stack to compile that method. The spare steps last until the stack is empty again.
      if (steps.end >= steps.capacity) throw error;
    }
    if (this.#dueNs === Number.POSITIVE_INFINITY) this.recorder.requestFlush();
    this.#dueNs = (steps.isEmpty ? time : steps.oldestNs) + tickNs;
    if (time >= this.#tickEndNs) {
      this.#tickEndNs = time + tickNs;
      this.#exactProbes = exactProbesPerTick;
    }
    if (this.#exactProbes > 0) this.#exactProbes--;
    this.#countsRead = this.#exactProbes === 0 && this.#turns.requestTick(ticks) ? this.#turn + ticks : -1;
  }

  /** Records the calls that are in progress. Called before every other record, which then belongs to the call that is running. */
  write(): void {
    const steps = this.steps;
    if (steps.isWriting) return;
    this.#endTurnIfOver();
    if (!steps.isEmpty) steps.write(Number.POSITIVE_INFINITY);
    this.#dueNs = Number.POSITIVE_INFINITY;
    this.#countsRead = -1;
  }

  /** As {@link write}, and also records that the other task ids so far are used up. The next `enter` record would do that otherwise. */
  writeAll(): void {
    this.write();
    this.#writer.skipTo(this.recorder.lastTask);
  }

  #endTurnIfOver(): boolean {
    if (this.turnCount[0] === this.#turn) return false;
    if (!this.steps.isEmpty || this.#writer.isTurnOpen) this.steps.add(stepKinds.turnEnd, noTask);
    this.#startTurn();
    return true;
  }

  #startTurn(): void {
    this.#turn = this.turnCount[0]!;
    this.#firstTaskOfTurn = this.recorder.lastTask + 1;
    this.#countsRead = -1;
  }
}
