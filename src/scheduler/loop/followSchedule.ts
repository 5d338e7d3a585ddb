// Runs the steps of a recorded schedule in their order. What arrives early is held, and what is late is waited for.

import { externalTimeoutMs } from '../../model/schedule/contract.ts';
import { isBackground, type ScheduleStep, type StepId, type ThreadSchedule } from '../../model/schedule/schedule.ts';
import { nextStepId } from '../operations.ts';
import { realMs } from '../virtualTime.ts';
import type { DeadEnds } from './deadEnds.ts';
import type { Decision, Order } from './decision.ts';
import type { LoopParts, Phases } from './phases.ts';
import { chooseLength } from './recordedChunks.ts';
import { operationIdOf } from './timers.ts';

/** Within one thread, only the operating system can be late. */
const localTimeoutMs = 500;
/** How long to wait for the rest of a chunk that is shorter than the recorded one. */
const chunkTimeoutMs = 500;
/** A changed statement may wait for a lock that makes the recorded order impossible, and no server tells its client so. */
const otherStatementTimeoutMs = 2000;
const checkIntervalMs = 50;

/** A schedule of an earlier release can have the end of a stream as several steps. Returns the ids of those streams. */
function findRepeatedEnds({ steps }: ThreadSchedule): readonly string[] {
  const ends = steps.filter(({ kind, data }) => kind === 'data' && data === undefined);
  return [...Map.groupBy(ends, ({ id }) => operationIdOf(id))].filter(([, { length }]) => length > 1).map(([id]) => id);
}

export class Replay implements Order {
  readonly #parts: LoopParts;
  readonly #recorded: ThreadSchedule;
  readonly #afterwards: Phases;
  readonly #deadEnds: DeadEnds;
  #timeoutMs: number;
  #position = 0;
  #waitingSinceMs: number | undefined;

  /** @param afterwards - decides after the last step, and after the run has diverged. The launcher finds out where from the log */
  constructor(parts: LoopParts, recorded: ThreadSchedule, isDebugged: boolean, afterwards: Phases, deadEnds: DeadEnds) {
    this.#parts = parts;
    this.#recorded = recorded;
    this.#timeoutMs = isDebugged ? Number.POSITIVE_INFINITY : externalTimeoutMs;
    this.#afterwards = afterwards;
    this.#deadEnds = deadEnds;
    parts.timers.keepPending();
    for (const id of findRepeatedEnds(recorded)) parts.operations.endingAgain.add(id);
    parts.steps.onStep = (step, site) => this.#follow(step, site.isBackground);
  }

  /** The recorded time at which a synchronous wait has returned, if that is the next step. */
  get returnMs(): number | undefined {
    const step = this.#recorded.steps[this.#position];
    return step?.kind === 'return' ? step.atMs : undefined;
  }

  /** Of user code. Undefined after the last one, and after the run has diverged. */
  get nextStep(): StepId | undefined {
    return this.#candidates().at(-1)?.id;
  }

  /** The program has written a statement that differs from the recorded one. Under a debugger, there still is no timeout. */
  noteOtherStatement(): void {
    if (Number.isFinite(this.#timeoutMs)) this.#timeoutMs = otherStatementTimeoutMs;
  }

  /** The thread ends by itself. Only a synchronous wait can still follow, in a listener of `exit`. */
  noteExit(): void {
    const next = this.#candidates().at(-1);
    if (next !== undefined && next.kind !== 'return') this.#diverge();
  }

  decide(hasWaited: boolean): Decision {
    if (this.#deadEnds.takeMissedSend()) this.#diverge();
    const candidates = this.#candidates();
    if (candidates.length === 0) return this.#afterwards.decide(hasWaited);
    const { operations, timers } = this.#parts;
    this.#waitingSinceMs ??= realMs();
    const keepsRunning = operations.ready().length > 0 || timers.hasReferencedTimers || timers.hasReferencedImmediates;
    // The event loop may have run empty at this point, which `beforeExit` listeners see. Only a wait shows that.
    if (!keepsRunning && !hasWaited) return { kind: 'wait', ms: 1, keepsRunning };
    for (const step of candidates) {
      const decision = this.#runIfReady(step);
      if (decision !== undefined) return decision;
    }
    const next = candidates.at(-1)!;
    const background = this.#runBackground(next.atMs);
    if (background !== undefined) return background;
    if (this.#deadEnds.isUnreachable(next) || this.#isOverdue(next)) {
      this.#diverge();
      return this.#afterwards.decide(false);
    }
    return { kind: 'wait', ms: checkIntervalMs, keepsRunning };
  }

  /** The next step of user code, after the background steps that were recorded before it. */
  #candidates(): readonly ScheduleStep[] {
    const { steps } = this.#recorded;
    let end = this.#position;
    while (end < steps.length && isBackground(this.#recorded, steps[end]!)) end++;
    return end < steps.length ? steps.slice(this.#position, end + 1) : [];
  }

  #follow(ran: ScheduleStep, isInBackground: boolean): void {
    const candidates = this.#candidates();
    if (candidates.length === 0) return;
    this.#deadEnds.noteStep(ran);
    // If this is the last step of the replay, its immediates must still come before the next timer.
    this.#afterwards.onOtherCallback();
    const index = candidates.findIndex(({ id }) => id === ran.id);
    if (index >= 0) this.#position += index + 1;
    else if (!isInBackground) this.#diverge();
    if (!isInBackground) this.#waitingSinceMs = undefined;
  }

  #diverge(): void {
    this.#position = this.#recorded.steps.length;
    this.#deadEnds.announceDivergence();
  }

  /** The last resort, for a server that does not answer, or a step that no fact rules out. */
  #isOverdue({ atMs }: ScheduleStep): boolean {
    if (this.#parts.time.isSkipping) return this.#waitedMs() > localTimeoutMs;
    const recordedWaitMs = atMs - (this.#recorded.steps[this.#position - 1]?.atMs ?? 0);
    return this.#waitedMs() > recordedWaitMs + this.#timeoutMs;
  }

  #waitedMs(): number {
    return realMs() - this.#waitingSinceMs!;
  }

  #runIfReady(step: ScheduleStep): Decision | undefined {
    const { operations, steps, timers } = this.#parts;
    if (step.kind === 'timer' || step.kind === 'immediate') {
      const dueMs = timers.dueMsOf(step.id);
      // A test runner's timeout must not expire earlier or later than it did.
      if (dueMs === undefined || (dueMs > step.atMs && isBackground(this.#recorded, step))) return undefined;
      const timeMs = Math.max(step.atMs, dueMs);
      return this.#runAt(timeMs, step.kind === 'timer' ? () => this.#runTimer(step.id, timeMs) : timers.runImmediates);
    }
    const operation = operations.find(operationIdOf(step.id));
    const callback = operation && operations.peek(operation);
    if (callback === undefined || nextStepId(operation!) !== step.id) return undefined;
    if (step.data === undefined || callback.bytes === undefined) return this.#runAt(step.atMs, () => steps.deliver(operation!));
    const length = chooseLength(operation!, step, this.#waitedMs() > chunkTimeoutMs);
    return length === undefined ? undefined : this.#runAt(step.atMs, () => steps.deliver(operation!, length));
  }

  #runTimer(step: StepId, timeMs: number): void {
    if (this.#recorded.sleepsAnyTime) this.#parts.timers.fire(step);
    else this.#parts.timers.runTimers(timeMs);
  }

  /** Runs background work that the recording does not have at this point, because the next step may depend on it. */
  #runBackground(untilMs: number): Decision | undefined {
    const { operations, steps, timers } = this.#parts;
    const operation = operations.ready().find(({ site }) => site.isBackground);
    if (operation !== undefined) return this.#runAt(0, () => steps.deliver(operation));
    if (timers.hasImmediates && timers.nextImmediate?.site.isBackground !== false) return this.#runAt(0, timers.runImmediates);
    const { nextDueMs, nextTimer } = timers;
    if (this.#recorded.sleepsAnyTime || nextDueMs > untilMs || nextTimer?.site.isBackground === false) return undefined;
    return this.#runAt(nextDueMs, () => timers.runTimers(nextDueMs));
  }

  #runAt(timeMs: number, run: () => void): Decision {
    const { time } = this.#parts;
    const ms = time.waitFor(timeMs);
    if (ms > 0) return { kind: 'wait', ms, keepsRunning: true };
    time.advanceTo(timeMs);
    return { kind: 'run', run };
  }
}
