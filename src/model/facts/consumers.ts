// What the code around an expression does with its value, and how the tracer passes the values of `--variables` on to the scheduler.
//
// Only `explore --all` needs these facts, and no trace has them. In `stock[name].take(order)`:
//
//     stock           field, whose key is the spot of `name`
//     stock[name]     receiver of the method `take`
//     order           argument 1 of that call

import type { PlannedSpot } from './spots.ts';

export interface CallFacts {
  /** The same for all parts of one call, and different from the other calls of its statement. */
  readonly id: number;
  /** The spot of its result, if that has one. */
  readonly result?: number | undefined;
}

/** A consumer has either the `key` of a field or a method, or the `keySpot` that computes it. */
export type Consumer =
  /** Nothing looks into the value here. It is stored, compared or dropped, or a later spot has it too. */
  | { readonly kind: 'none' }
  | { readonly kind: 'field'; readonly key?: string; readonly keySpot?: number; readonly isWrite: boolean }
  | { readonly kind: 'receiver'; readonly key: string; readonly call: CallFacts }
  | { readonly kind: 'callee'; readonly call: CallFacts }
  /** `position`: from 1, or 0 at and after a spread. */
  | { readonly kind: 'argument'; readonly position: number; readonly call: CallFacts }
  /** The subject of a loop, which each pass uses again. */
  | { readonly kind: 'loop' }
  /** Anything else, such as a pattern, a template or a `return`. Code without probes may then use all that the value leads to. */
  | { readonly kind: 'unknown' };

interface ConsumerFacts {
  /** Absent for a spot that is no expression, such as a statement or a parameter. */
  readonly consumer?: Consumer;
  /** The spot that gets this value after nothing but arithmetic and templates, such as an argument, a variable or a field. */
  readonly derivedSpot?: number;
  /** Of `enter`: the keys of the fields that the function reads without a spot, as in `find().name.trim()`. */
  readonly unseenKeys?: readonly string[];
  /** Of `enter`: the first line at which the function uses a variable that has no spot. */
  readonly gapLine?: number;
  /** Of `enter`: one of those variables may be looked at. Otherwise they are only `require`, follow `typeof`, or are part of `module.exports = { a, b }`. */
  readonly hasUnseenReads?: boolean;
  /** Of `enter`: the variables that such an assignment exports. */
  readonly exportedNames?: readonly string[];
  /** Of `enter`: it starts the value of a field, or the default of the parameter at `position`. These run before the body of a call. */
  readonly isInitializer?: boolean;
}

/** Stands for a key that is computed, or that a nested pattern takes. */
export const anyKey = '…';

export type ConsumedSpot = PlannedSpot & ConsumerFacts;

/** The spots of one function. */
export interface ProbedFunction {
  readonly file: string;
  readonly spots: readonly ConsumedSpot[];
}

/** `id` and `scope` are those of the probes: see tracer/features/values/valueProbes.ts. */
export interface ValueListener {
  /** Counts the runs of a process that loads the program several times. */
  readonly run: number;
  /** For the start or the end of a call, and the start of a statement or a pass. */
  step(within: ProbedFunction, spot: number, id: number, scope: number): void;
  value(within: ProbedFunction, spot: number, id: number, value: unknown, scope: number): void;
  /** The spot has run without a value, for example because its function is over the budget. */
  missed(within: ProbedFunction, spot: number): void;
}

/** Stands in the text of a function with a pattern among its parameters, as in `({ balance }) => …`. No spot shows what that reads. */
export const patternMark = '/*__tc$pattern*/';

/** The scheduler puts its {@link ValueListener} into this global, from which the tracer removes it before the program runs. */
export const valueListenerGlobal = '__tc$values';
