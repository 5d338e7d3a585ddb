// The time of `Date`. It is virtual until the thread has peers, which compare their timestamps with its own. It is never ahead of an outside server's clock.

import type { StepId, ThreadSchedule } from '../model/schedule/schedule.ts';
import type { VirtualTime } from './virtualTime.ts';

const realDateNow = Date.now;
const { wait } = Atomics;

function waitUntil(dateMs: number): void {
  wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, dateMs - realDateNow());
}

/** Waits for the real date that is `ms` before a whole second, and returns it. A shifted date would disagree with other programs. */
export function waitUntilBeforeSecond(ms: number): number {
  const nowMs = realDateNow();
  const dateMs = Math.ceil((nowMs + ms) / 1000) * 1000 - ms;
  waitUntil(dateMs);
  return dateMs;
}

export class WallClock {
  epochMs: number;
  /** Whether any thread of the run has reached an outside server by now. */
  usesRealServer = (): boolean => false;
  readonly #time: VirtualTime;
  readonly #recorded: ReadonlyMap<StepId, number | undefined> | undefined;
  /** The date at virtual time 0. */
  #originMs: number;
  #lastMs = 0;
  /** How far the dates of this thread and its children are ahead of real time. Undefined while it has no peers. */
  #aheadMs: number | undefined;

  /** @param aheadMs - of the parent, if that is scheduled */
  constructor(
    time: VirtualTime,
    aheadMs: number | undefined,
    recorded: Pick<ThreadSchedule, 'epochMs' | 'steps'> | undefined,
    startMs: number = realDateNow(),
  ) {
    this.#time = time;
    this.#aheadMs = aheadMs;
    this.#recorded = recorded && new Map(recorded.steps.map(({ id, dateMs }) => [id, dateMs]));
    this.epochMs = this.#originMs = recorded?.epochMs ?? startMs + (aheadMs ?? 0);
  }

  /** For the next run of a warm process, which has no peers. */
  restart(startMs: number = realDateNow()): void {
    this.epochMs = this.#originMs = startMs;
    this.#lastMs = 0;
  }

  now(): number {
    this.#lastMs = Math.max(this.#lastMs, Math.floor(this.#originMs + this.#time.read()));
    return this.#lastMs;
  }

  /** From the next step on, dates follow real time. Returns how far they are ahead of it, because of the waits that were skipped. */
  share(): number {
    this.#time.stopSkipping();
    this.#aheadMs ??= Math.max(0, this.now() - realDateNow());
    return this.#aheadMs;
  }

  /** An outside server has not skipped the waits that this thread has, so the thread makes up for them in real time. */
  waitForRealServer(): void {
    if (!this.#aheadMs || this.#recorded !== undefined || !this.usesRealServer()) return;
    waitUntil(realDateNow() + this.#aheadMs);
    this.#aheadMs = 0;
  }

  /** Returns the date for the log; undefined if it follows from virtual time. */
  startStep(id: StepId): number | undefined {
    this.waitForRealServer();
    const realMs = this.#aheadMs === undefined ? undefined : realDateNow() + this.#aheadMs;
    const dateMs = this.#recorded === undefined ? realMs : this.#recorded.get(id);
    if (dateMs !== undefined) this.#originMs = dateMs - this.#time.nowMs;
    return dateMs;
  }
}
