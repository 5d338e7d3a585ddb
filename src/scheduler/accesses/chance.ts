// Follows each result of `Math.random`, to tell whether it decides more than the length of a sleep.
//
//     const ms = Math.floor(Math.random() * 20);     the call, the argument of `floor`, its result and the variable are random
//     await sleep(ms);                               so is the parameter of `sleep`, which ends as the duration of a timer
//     console.log(ms);                               any other use makes the program depend on chance

import { types } from 'node:util';
import type { ConsumedSpot } from '../../model/facts/consumers.ts';
import type { Call, Frame, Scope } from './frames.ts';

export interface RandomRow {
  readonly spot: ConsumedSpot;
  /** The first spot of its function. */
  readonly start: ConsumedSpot;
  readonly frame: Frame;
  readonly value: unknown;
  /** The variable that the spot reads or sets. */
  readonly variable: { readonly scope: Scope; readonly key: string } | undefined;
}

export class Chance {
  readonly #onDependence: () => void;
  readonly #ofMath: ReadonlySet<unknown> = new Set(Reflect.ownKeys(Math).map((key) => Reflect.get(Math, key)));
  readonly #random: unknown = Math.random;
  /** `eval` can read any variable. */
  readonly #eval: unknown = Reflect.get(globalThis, 'eval');
  /** Maps each function that starts a timer to the position of the duration among its arguments. */
  readonly #durations: ReadonlyMap<unknown, number>;
  /** Whether a spot has announced the next call of `Math.random`. */
  #isExpected = false;
  #hasDrawn = false;
  #hasGap = false;

  constructor(onDependence: () => void) {
    this.#onDependence = onDependence;
    const promises = process.getBuiltinModule('timers/promises');
    this.#durations = new Map<unknown, number>([
      [setTimeout, 2],
      [setInterval, 2],
      [process.getBuiltinModule('timers').setTimeout, 2],
      [promises.setTimeout, 1],
    ]);
  }

  /** Call this when the callee is known. */
  noteCall({ callee, facts, caller }: Call): void {
    if (callee === this.#eval) this.noteGap();
    if (callee !== this.#random || facts.result === undefined) return;
    this.#isExpected = true;
    caller.randomSpots.add(facts.result);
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
  noteValue(row: RandomRow): boolean {
    if (!this.#hasDrawn) return false;
    if (mayReadRandomParameter(row)) this.#onDependence();
    if (!isRandom(row)) return false;
    if (!this.#passOn(row)) this.#onDependence();
    return true;
  }

  /** Returns false if the number goes where it is not followed. */
  #passOn({ spot, start, frame, value, variable }: RandomRow): boolean {
    if (typeof value !== 'number') return false;
    if (spot.role === 'declaration' || spot.role === 'parameter') {
      variable?.scope.randomKeys.add(variable.key);
      // Other files can import a variable of a module.
      return variable !== undefined && !variable.scope.isModule;
    }
    if (spot.numberSpot !== undefined) return markSpot(frame, spot.numberSpot);
    if (spot.consumer?.kind === 'argument') return this.#passToCall(frame.callOf(spot.consumer.call), spot.consumer.position);
    const { startedBy } = frame;
    if (spot.use !== 'returned' || startedBy === undefined) return false;
    return start.isInitializer ? this.#passToCall(startedBy, start.position!) : markSpot(startedBy.caller, startedBy.facts.result);
  }

  #passToCall(call: Call, position: number): boolean {
    if (this.#ofMath.has(call.callee)) return markSpot(call.caller, call.facts.result);
    if (!call.isProbed) return this.#durations.get(call.callee) === position;
    call.randomPositions.add(position);
    // A generator shows its parameters only at its first `next`, when its call is no longer known.
    return position > 0 && !types.isGeneratorFunction(call.callee);
  }
}

/** A default can read the parameters before it, which no spot has shown yet. */
function mayReadRandomParameter({ spot, start, frame, variable }: RandomRow): boolean {
  const readsParameter = start.isInitializer === true && spot.role === 'variable' && variable?.scope.frame === frame;
  return readsParameter && Boolean(frame.startedBy?.randomPositions.size);
}

function isRandom({ spot, frame, value, variable }: RandomRow): boolean {
  if (frame.randomSpots.delete(spot.index)) return true;
  if (spot.role === 'variable') return variable?.scope.randomKeys.has(variable.key) === true;
  const positions = frame.startedBy?.randomPositions;
  if (spot.role !== 'parameter' || positions === undefined) return false;
  // A rest parameter has the arguments from its position on.
  return positions.has(spot.position!) || (Array.isArray(value) && [...positions].some((each) => each > spot.position!));
}

function markSpot(frame: Frame, spot: number | undefined): boolean {
  if (spot !== undefined) frame.randomSpots.add(spot);
  return spot !== undefined;
}
