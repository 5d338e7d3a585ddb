// Follows a value, and whatever is computed from it, through expressions, variables, arguments and results.
//
// Each such value has an *origin*, which names where it came from. chance.ts and times.ts decide which other uses are harmless.

import { types } from 'node:util';
import { entryOf } from '../../model/entryOf.ts';
import type { ConsumedSpot } from '../../model/facts/consumers.ts';
import type { Call, Frame, Scope } from './frames.ts';

/** The value of one spot. */
export interface ValueRow {
  readonly file: string;
  readonly spot: ConsumedSpot;
  /** The first spot of its function. */
  readonly start: ConsumedSpot;
  readonly frame: Frame;
  readonly value: unknown;
  /** The variable that the spot reads or sets. */
  readonly variable: { readonly scope: Scope; readonly key: string } | undefined;
}

/** The methods that return a boolean return false if the value goes where it is not followed. */
export class DerivedValues {
  /** The origins of the next values of spots. */
  readonly #spots = new Map<Frame, Map<number, string>>();
  /** A variable keeps its origin after another assignment, and in the next pass of its loop. */
  readonly #variables = new Map<Frame, Map<string, string>>();
  readonly #arguments = new Map<Call, Map<number, string>>();

  /** Undefined unless the value is derived. Ask once for each row. */
  takeOrigin(row: ValueRow): string | undefined {
    const { spot, frame, variable } = row;
    const marks = this.#spots.get(frame);
    const marked = marks?.get(spot.index);
    if (marks?.delete(spot.index)) return marked;
    if (spot.role === 'variable') return variable && this.#variables.get(variable.scope.frame)?.get(variable.key);
    return spot.role === 'parameter' ? this.#findArgument(row) : undefined;
  }

  /** A default can read the parameters before it, which no spot has shown yet. Returns the origin of a derived one. */
  findUnseenParameter({ spot, start, frame, variable }: ValueRow): string | undefined {
    const readsParameter = start.isInitializer === true && spot.role === 'variable' && variable?.scope.frame === frame;
    if (!readsParameter || frame.startedBy === undefined) return undefined;
    return this.#arguments.get(frame.startedBy)?.values().next().value;
  }

  passToSpot(frame: Frame, spot: number | undefined, origin: string): boolean {
    if (spot !== undefined) entryOf(this.#spots, frame, () => new Map<number, string>()).set(spot, origin);
    return spot !== undefined;
  }

  passToVariable({ variable }: ValueRow, origin: string): boolean {
    if (variable !== undefined) entryOf(this.#variables, variable.scope.frame, () => new Map<string, string>()).set(variable.key, origin);
    return variable !== undefined;
  }

  /** For a callee with probes. */
  passToParameter(call: Call, position: number, origin: string): boolean {
    entryOf(this.#arguments, call, () => new Map<number, string>()).set(position, origin);
    // A generator shows its parameters only at its first `next`, when its call is no longer known.
    return position > 0 && !types.isGeneratorFunction(call.callee);
  }

  /** For a value that is returned, or that is the default of a parameter. */
  passToCaller({ spot, start, frame: { startedBy } }: ValueRow, origin: string): boolean {
    if (spot.use !== 'returned' || startedBy === undefined || start.isAsync) return false;
    if (start.isInitializer) return this.passToParameter(startedBy, start.position!, origin);
    return this.passToSpot(startedBy.caller, startedBy.facts.result, origin);
  }

  #findArgument({ spot, frame, value }: ValueRow): string | undefined {
    const origins = frame.startedBy && this.#arguments.get(frame.startedBy);
    if (origins === undefined) return undefined;
    // A rest parameter has the arguments from its position on.
    const later = Array.isArray(value) ? [...origins].find(([position]) => position > spot.position!) : undefined;
    return origins.get(spot.position!) ?? later?.[1];
  }
}

/** Maps each function that starts a timer to the position of the duration among its arguments. A sleep may take any time. */
export function listDurations(): ReadonlyMap<unknown, number> {
  return new Map<unknown, number>([
    [setTimeout, 2],
    [setInterval, 2],
    [process.getBuiltinModule('timers').setTimeout, 2],
    [process.getBuiltinModule('timers/promises').setTimeout, 1],
  ]);
}
