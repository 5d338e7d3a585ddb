// The turns of the event loop at level `watch`, and the stalls among them. The addon counts turns; without it, an async hook does.

import { tickNs } from '../../../model/contract/levels.ts';
import { guarded } from '../../base/guard.ts';
import type { TurnCounter } from '../../recording/mapping.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { createCallbackHook } from '../../tasks/asyncResources.ts';
import type { StallDetector } from '../../tasks/stallDetector.ts';

export class Turns {
  /** Its only element changes whenever the event loop may have waited. */
  readonly count: Int32Array<ArrayBuffer> = new Int32Array(new ArrayBuffer(4));
  /** Its only element changes a tick after {@link requestTick}, also within a turn. */
  readonly tickCount: Int32Array<ArrayBuffer> = new Int32Array(new ArrayBuffer(4));
  readonly #recorder: Recorder;
  readonly #stalls: StallDetector;
  readonly #addon: TurnCounter | undefined;
  /** How long the thread has worked in this turn. Undefined without the addon. */
  #busyNs: (() => number) | undefined;
  #setHook: ReturnType<typeof createCallbackHook> | undefined;
  /** Undefined until a tick is needed, and null if there are none. */
  #requestTick: (() => void) | null | undefined;
  #requestedAt = -1;
  #isOn = false;
  /** When the last callback started that the tracer noticed. -0 makes V8 store the field as a double from the start. */
  #callbackNs = -0;

  constructor(recorder: Recorder, stalls: StallDetector, addon: TurnCounter | undefined) {
    this.#recorder = recorder;
    this.#stalls = stalls;
    this.#addon = addon;
  }

  /** Whether {@link count} also changes if the event loop has only settled a promise. An async hook can miss that. */
  get isExact(): boolean {
    return this.#busyNs !== undefined;
  }

  start(hasProgramHooks: boolean): void {
    this.#isOn = true;
    this.#callbackNs = this.#recorder.clock.time;
    this.#busyNs ??= this.#addon?.countTurns(this.count.buffer, this.#stalls.stallNs, () => this.#endLongTurn());
    if (this.isExact) return;
    this.#setHook ??= createCallbackHook(() => this.#startHookedTurn());
    this.#setHook(true, hasProgramHooks);
  }

  /** `ticks`: the value of {@link tickCount} before the last reading of the clock. @returns whether one of the counts will change in time */
  requestTick(ticks: number): boolean {
    if (ticks === this.#requestedAt) return true;
    if (this.#requestTick === undefined)
      this.#requestTick = (this.isExact && this.#addon!.startTicks(this.tickCount.buffer, tickNs)) || null;
    if (this.#requestTick === null) return false;
    this.#requestTick();
    this.#requestedAt = ticks;
    return true;
  }

  stop(): void {
    this.#isOn = false;
    this.#setHook?.(false, false);
  }

  /**
   * Another callback may have started at the clock's last reading. A turn can have many callbacks, and only the time between two
   * calls of this method counts as a stall.
   */
  startCallback(): void {
    const { time } = this.#recorder.clock;
    const passedNs = time - this.#callbackNs;
    this.#callbackNs = time;
    if (this.#busyNs === undefined) return;
    const isRead = this.#stalls.readIdleTime(time);
    const blockedNs = passedNs > this.#stalls.stallNs ? Math.min(passedNs, this.#busyNs()) : 0;
    if (blockedNs > this.#stalls.stallNs) this.#recordStall(time, blockedNs);
    else if (isRead) this.#stalls.lostTime.startTurn();
  }

  /** A probe may be the caller, and an error would reject a call that has enough stack itself. */
  #recordStall(endNs: number, blockedNs: number): void {
    guarded('levels', () => this.#stalls.record(endNs, endNs - blockedNs, blockedNs));
  }

  /** To be called between callbacks. Without the addon, only the next callback would end a turn, and an idle program may have none. */
  endIdleTurn(): void {
    if (!this.isExact) this.#stalls.endTurn();
  }

  /** Ends the last turn, at any level. */
  end(): void {
    if (this.#isOn && this.isExact) this.#endLongTurn();
    else this.#stalls.endTurn();
  }

  #endLongTurn(): void {
    if (!this.#isOn) return;
    this.#recorder.now();
    guarded('levels', () => this.startCallback());
  }

  #startHookedTurn(): void {
    this.count[0] = (this.count[0]! + 1) & 0x1fffffff;
    const time = this.#recorder.now();
    this.#stalls.startTurn(time, time);
    this.#recorder.resumeBuffering();
  }
}
