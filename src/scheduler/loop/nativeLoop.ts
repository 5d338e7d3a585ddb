// Takes over the real event loop: after each poll, it runs one step or waits.

import type { Internals } from '../internals.ts';
import type { Decision, Order } from './decision.ts';

/** Arrivals cause another poll before the next step. A peer that sends all the time must not prevent all steps. */
const maxPollsInRow = 20;

interface LoopCallbacks extends Order {
  /** Continues with the immediates after one has thrown. */
  resumeImmediates(): void;
  afterStep(): void;
}

export class NativeLoop {
  readonly #internals: Internals;
  readonly #native: Pick<Internals['timersBinding'], 'scheduleTimer' | 'toggleTimerRef' | 'toggleImmediateRef'>;
  #isAwake = false;
  #isInTurn = false;
  #hasPendingEvents = true;
  #polls = 0;
  #wait: Extract<Decision, { kind: 'wait' }> | undefined;

  constructor(internals: Internals) {
    this.#internals = internals;
    const { scheduleTimer, toggleTimerRef, toggleImmediateRef } = internals.timersBinding;
    // Optimized code crashes if they are called on another object.
    this.#native = {
      scheduleTimer: scheduleTimer.bind(internals.timersBinding),
      toggleTimerRef: toggleTimerRef.bind(internals.timersBinding),
      toggleImmediateRef: toggleImmediateRef.bind(internals.timersBinding),
    };
  }

  start({ decide, resumeImmediates, afterStep }: LoopCallbacks): void {
    const { timersBinding, timers, runTicks } = this.#internals;
    const { kCount, kHasOutstanding } = timers.immediateInfoFields;
    const run = (step: () => void): void => {
      this.#hasPendingEvents = true;
      step();
      runTicks();
      afterStep();
    };
    const turn = (): void => {
      if (timersBinding.immediateInfo[kHasOutstanding]) run(resumeImmediates);
      else if (!this.#hasPendingEvents || ++this.#polls > maxPollsInRow) this.#follow(decide, run);
      else this.#hasPendingEvents = false;
    };
    timersBinding.scheduleTimer = timersBinding.toggleTimerRef = () => this.notify();
    // The poll ends when the timer is due. If it became due before the poll, it must end the next one.
    timersBinding.setupTimers(
      () => this.#runTurn(turn),
      (now) => (this.#wait?.keepsRunning ? now + 1 : -(now + 1)),
    );
    // Node.js calls the function for immediates only if there are any.
    timersBinding.immediateInfo[kCount]!++;
    this.#stayAwake();
  }

  /** Something has happened that the next decision depends on. */
  notify(): void {
    this.#hasPendingEvents = true;
    this.#wait = undefined;
    if (!this.#isInTurn) this.#stayAwake();
  }

  #runTurn(turn: () => void): void {
    const { timersBinding, timers } = this.#internals;
    if (this.#isAwake) timersBinding.immediateInfo[timers.immediateInfoFields.kRefCount]!--;
    this.#isAwake = false;
    this.#isInTurn = true;
    try {
      turn();
    } finally {
      this.#isInTurn = false;
      if (this.#wait === undefined) this.#stayAwake();
    }
  }

  #follow(decide: Order['decide'], run: (step: () => void) => void): void {
    const decision = decide(this.#wait !== undefined);
    this.#polls = 0;
    this.#hasPendingEvents = false;
    this.#wait = decision.kind === 'wait' ? decision : undefined;
    if (decision.kind === 'run') return run(decision.run);
    this.#native.scheduleTimer(Math.ceil(decision.ms));
    this.#native.toggleTimerRef(decision.keepsRunning);
  }

  /** Like a pending immediate, this keeps the next poll from blocking. */
  #stayAwake(): void {
    if (this.#isAwake) return;
    this.#isAwake = true;
    this.#internals.timersBinding.immediateInfo[this.#internals.timers.immediateInfoFields.kRefCount]!++;
    this.#native.toggleImmediateRef(true);
  }
}
