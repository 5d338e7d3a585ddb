// Follows each result of `Math.random`, to tell whether it decides more than the length of a sleep.
//
//     const ms = Math.floor(Math.random() * 20);     the call, the argument of `floor`, its result and the variable are random
//     await sleep(ms);                               so is the parameter of `sleep`, which ends as the duration of a timer
//     console.log(ms);                               any other use makes the program depend on chance

import { DerivedValues, listDurations, type ValueRow } from './derivedValues.ts';
import type { Call } from './frames.ts';

const origin = 'Math.random';

export class Chance {
  readonly #onDependence: () => void;
  readonly #onSleep: () => void;
  readonly #ofMath: ReadonlySet<unknown> = new Set(Reflect.ownKeys(Math).map((key) => Reflect.get(Math, key)));
  readonly #random: unknown = Math.random;
  readonly #durations = listDurations();
  readonly #derived = new DerivedValues();
  /** Whether a spot has announced the next call of `Math.random`. */
  #isExpected = false;
  #hasDrawn = false;
  #hasGap = false;

  /** @param onSleep - is called when a random number becomes the duration of a timer */
  constructor(onDependence: () => void, onSleep: () => void) {
    this.#onSleep = onSleep;
    this.#onDependence = onDependence;
  }

  /** Call this when the callee is known. */
  noteCall({ callee, facts, caller }: Call): void {
    if (callee !== this.#random || facts.result === undefined) return;
    this.#isExpected = true;
    this.#derived.passToSpot(caller, facts.result, origin);
  }

  /** Call this for each call of `Math.random`. */
  noteDraw(): void {
    if (!this.#isExpected || this.#hasGap) this.#onDependence();
    this.#isExpected = false;
    this.#hasDrawn = true;
  }

  /** Call this when code runs whose reads are not all seen. */
  noteGap(): void {
    this.#hasGap = true;
    if (this.#hasDrawn) this.#onDependence();
  }

  /** Returns whether the value is a random number. */
  noteValue(row: ValueRow): boolean {
    if (!this.#hasDrawn) return false;
    if (this.#derived.findUnseenParameter(row) !== undefined) this.#onDependence();
    if (this.#derived.takeOrigin(row) === undefined) return false;
    if (!this.#passOn(row)) this.#onDependence();
    return true;
  }

  /** Returns false if the number goes where it is not followed. */
  #passOn(row: ValueRow): boolean {
    const { spot, frame, value, variable } = row;
    if (typeof value !== 'number') return false;
    // Other files can import a variable of a module.
    if (spot.role === 'declaration' || spot.role === 'parameter')
      return this.#derived.passToVariable(row, origin) && !variable!.scope.isModule;
    if (spot.derivedSpot !== undefined) return this.#derived.passToSpot(frame, spot.derivedSpot, origin);
    if (spot.consumer?.kind === 'argument') return this.#passToCall(frame.callOf(spot.consumer.call), spot.consumer.position);
    return this.#derived.passToCaller(row, origin);
  }

  #passToCall(call: Call, position: number): boolean {
    if (this.#ofMath.has(call.callee)) return this.#derived.passToSpot(call.caller, call.facts.result, origin);
    if (call.isProbed) return this.#derived.passToParameter(call, position, origin);
    const isDuration = this.#durations.get(call.callee) === position;
    if (isDuration) this.#onSleep();
    return isDuration;
  }
}
