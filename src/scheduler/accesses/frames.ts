// The state that valueAccesses.ts keeps for each running function of the program, and for the calls in its current statement.

import type { CallFacts } from '../../model/facts/consumers.ts';

/** A call whose arguments are being evaluated, or that is running. */
export interface Call {
  readonly facts: CallFacts;
  readonly caller: Frame;
  /** The function that is called, or undefined if it is unknown. */
  callee: unknown;
  /** Whether the callee has probes, which tell what it does with its arguments. */
  isProbed: boolean;
  /** The values that are handed over to the callee, unless it has probes. */
  readonly handed: unknown[];
}

/** The variables of one call, or of one pass through a loop. */
export interface Scope {
  readonly frame: Frame;
  readonly isModule: boolean;
  /** The variables that it exports without a spot. */
  readonly exportedNames?: readonly string[] | undefined;
  /** The last value that was seen for each variable. */
  readonly values: Map<string, unknown>;
}

export class Frame {
  /** The step in which the function started. */
  readonly firstStep: number;
  /** The step in which the function last ran. */
  step: number;
  /** The uses of objects by the running statement. They are repeated if the statement continues after an `await`. */
  readonly uses: (() => void)[] = [];
  /** The objects over which the function's loops iterate. */
  readonly iterated: Set<unknown> = new Set();
  /** The computed fields whose object is known and whose key is still being evaluated, indexed by the spot of the key. */
  readonly openFields: Map<number, { readonly holder: object; readonly isWrite: boolean }> = new Map();
  /** The call that started the function directly, without opaque code in between. */
  readonly startedBy: Call | undefined;
  /** The values that opaque code was using when it called the function. */
  readonly handedToCaller: readonly unknown[];
  readonly #calls = new Map<number, Call>();

  constructor(step: number, startedBy: Call | undefined, handedToCaller: readonly unknown[]) {
    this.firstStep = step;
    this.step = step;
    this.startedBy = startedBy;
    this.handedToCaller = handedToCaller;
  }

  startStatement(): void {
    this.uses.length = 0;
    this.#calls.clear();
  }

  /** A call in the head of a loop starts again within the same statement. */
  startCall(facts: CallFacts): Call {
    this.#calls.delete(facts.id);
    return this.callOf(facts);
  }

  callOf(facts: CallFacts): Call {
    const call = this.#calls.get(facts.id) ?? { facts, caller: this, callee: undefined, isProbed: false, handed: [] };
    this.#calls.set(facts.id, call);
    return call;
  }

  /** The values that were handed over to the calls of the running statement so far. */
  get handed(): readonly unknown[] {
    return [...this.#calls.values()].flatMap(({ handed }) => handed);
  }
}
