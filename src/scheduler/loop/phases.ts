// The phases of libuv's event loop in virtual time: poll, immediates, close callbacks, timers.
//
// Delays only change when a callback is due, or when the thread continues. So each order is one that Node.js could produce too.

import { type Callback, type Latencies, leadingChunks, nextStepId, type Operation, type Operations } from '../operations.ts';
import type { Steps } from '../steps.ts';
import type { VirtualTime } from '../virtualTime.ts';
import type { WallClock } from '../wallClock.ts';
import { type Decision, idle, type Order } from './decision.ts';
import type { Timers } from './timers.ts';

export interface LoopParts {
  readonly time: VirtualTime;
  readonly wallClock: WallClock;
  readonly delays: Latencies;
  readonly operations: Operations;
  readonly steps: Steps;
  readonly timers: Timers;
}

/** Decides when time passes, in place of the thread itself. */
export interface Pace {
  /**
   * Returns undefined if the time is now `dueMs`, and otherwise what to do first.
   * @param keepsRunning - whether a timer or a callback keeps the thread running
   */
  advanceTo(dueMs: number, keepsRunning: boolean, hasWaited: boolean): Decision | undefined;
}

type Phase = 'waiting' | 'poll' | 'immediates' | 'close' | 'timers';

/** Lets time pass in a loop of immediates. */
const iterationMs = 0.05;
/** The size of libuv's buffer for one read. */
const maxReadBytes = 1 << 16;

export class Phases implements Order {
  readonly #parts: LoopParts;
  readonly #pace: Pace;
  #phase: Phase = 'timers';
  /** The operations that still have their turn in this phase, the next one last, each with the number of its callbacks. */
  #batch: { readonly operation: Operation; count: number }[] = [];
  /** The time of the current phase of timers. It continues with the same time after a timer has thrown. */
  #timersMs: number | undefined;

  constructor(parts: LoopParts, pace: Pace = ownPace(parts)) {
    this.#parts = parts;
    this.#pace = pace;
  }

  /** For the next run of a warm process. */
  restart(): void {
    this.#batch = [];
    this.#timersMs = undefined;
    this.#enter('timers');
  }

  /** A callback has run that the scheduler doesn't control. Its immediates must come before the next timer. */
  onOtherCallback(): void {
    if (this.#phase !== 'waiting' && this.#phase !== 'timers') return;
    this.#timersMs = undefined;
    this.#enter('poll');
  }

  decide(hasWaited: boolean): Decision {
    for (;;) {
      const decision = this.#continuePhase(hasWaited);
      if (decision !== undefined) return decision;
    }
  }

  /** Returns undefined when the next phase has begun. */
  #continuePhase(hasWaited: boolean): Decision | undefined {
    switch (this.#phase) {
      case 'waiting':
        return this.#waitForPoll(hasWaited);
      case 'poll':
        return this.#nextOfBatch() ?? this.#runImmediates();
      case 'immediates':
        return this.#startClosing();
      case 'close':
        return this.#nextOfBatch() ?? this.#enter('timers');
      case 'timers':
        return this.#runTimers();
    }
  }

  #enter(phase: Phase): undefined {
    this.#phase = phase;
  }

  #waitForPoll(hasWaited: boolean): Decision | undefined {
    const { time, operations, timers } = this.#parts;
    const ready = operations.ready();
    const dueMs = ready.reduce(
      (earliest, { held }) => Math.min(earliest, held[0]!.dueMs),
      timers.hasReferencedImmediates ? 0 : timers.nextDueMs,
    );
    const keepsRunning = ready.length > 0 || timers.hasReferencedImmediates || timers.hasReferencedTimers;
    const decision = this.#pace.advanceTo(dueMs, keepsRunning, hasWaited);
    if (decision !== undefined) return decision;
    // Only in lockstep is the order of arrival the same in every run.
    const breakTie = (a: Operation, b: Operation): number => (time.isInLockstep ? 0 : a.id < b.id ? 1 : -1);
    this.#batch = ready
      .filter(({ held }) => held[0]!.dueMs <= time.nowMs)
      .reverse()
      .sort((a, b) => b.held[0]!.dueMs - a.held[0]!.dueMs || breakTie(a, b))
      .map((operation) => ({ operation, count: countDue(operation.held, time.nowMs) }));
    return this.#enter('poll');
  }

  #nextOfBatch(): Decision | undefined {
    const { time, operations, steps } = this.#parts;
    for (let turn = this.#batch.at(-1); turn !== undefined; turn = this.#batch.at(-1)) {
      const { operation, count } = turn;
      const callback = count > 0 ? operations.peek(operation) : undefined;
      if (callback === undefined || (callback.kind === 'close' && this.#phase === 'poll')) {
        this.#batch.pop();
        continue;
      }
      const chunks = joinableChunks(operation.held.slice(0, count));
      turn.count -= Math.max(1, chunks.length);
      const length = chunks.length > 1 ? chunks.reduce((sum, { bytes }) => sum + bytes!.length, 0) : undefined;
      time.advanceTo(0);
      return { kind: 'run', run: () => steps.deliver(operation, length) };
    }
    return undefined;
  }

  #runImmediates(): Decision | undefined {
    const { time, timers } = this.#parts;
    this.#enter('immediates');
    if (!timers.hasImmediates) return undefined;
    time.advanceTo(0);
    return { kind: 'run', run: timers.runImmediates };
  }

  /** Handles that are closed in a close callback have to wait for the next iteration. */
  #startClosing(): undefined {
    const closing = this.#parts.operations.ready().filter(({ held }) => held.at(-1)!.kind === 'close');
    this.#batch = closing.map((operation) => ({ operation, count: operation.held.length })).reverse();
    return this.#enter('close');
  }

  #runTimers(): Decision | undefined {
    const { time, timers, delays } = this.#parts;
    if (timers.nextDueMs > (this.#timersMs ?? time.nowMs)) {
      this.#timersMs = undefined;
      return this.#enter('waiting');
    }
    if (this.#timersMs === undefined) {
      const first = timers.nextTimer;
      if (first !== undefined) time.pause(delays.pauseBefore(nextStepId(first), first.site));
      time.advanceTo(0);
      this.#timersMs = time.nowMs;
    }
    const timeMs = this.#timersMs;
    return { kind: 'run', run: () => timers.runTimers(timeMs) };
  }
}

function ownPace({ time, timers }: LoopParts): Pace {
  return {
    advanceTo(dueMs, keepsRunning, hasWaited) {
      const realMs = time.waitFor(dueMs);
      if (dueMs === Number.POSITIVE_INFINITY) return idle;
      // Only a wait shows whether an open handle keeps the thread running.
      const ms = Math.max(realMs, keepsRunning || hasWaited ? 0 : 1);
      if (ms > 0) return { kind: 'wait', ms, keepsRunning };
      time.advanceTo(timers.hasReferencedImmediates ? time.nowMs + iterationMs : dueMs);
      return undefined;
    },
  };
}

function countDue(held: readonly Callback[], nowMs: number): number {
  const firstLater = held.findIndex(({ dueMs }) => dueMs > nowMs);
  return firstLater < 0 ? held.length : firstLater;
}

/** Chunks that have all arrived before a read are one chunk for the program. */
function joinableChunks(due: readonly Callback[]): readonly Callback[] {
  const chunks = leadingChunks(due);
  let total = 0;
  const end = chunks.findIndex(({ bytes }) => {
    total += bytes!.length;
    return total > maxReadBytes;
  });
  return end < 0 ? chunks : chunks.slice(0, end);
}
