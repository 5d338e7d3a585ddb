// What the listener of values keeps about the running statement of each call of the program.

import type { CallFacts } from '../../model/facts/consumers.ts';

/** A call whose arguments are being evaluated, or that is running. */
export interface Call {
  readonly facts: CallFacts;
  readonly caller: Frame;
  /** Undefined if it is unknown. */
  callee: unknown;
  /** Whether the callee has probes, which tell what it does with its arguments. */
  isProbed: boolean;
  /** What it gets, unless it is probed. */
  readonly handed: unknown[];
  /** The positions of the arguments that are random numbers. */
  readonly randomPositions: Set<number>;
}

/** The variables of one call, or of one pass through a loop. */
export interface Scope {
  readonly frame: Frame;
  readonly isModule: boolean;
  /** The keys of those that have a random number. */
  readonly randomKeys: Set<string>;
  /** By key: the last value that was seen. */
  readonly values: Map<string, unknown>;
}

export class Frame {
  /** The step in which it has started. */
  readonly firstStep: number;
  /** The step in which it has last run. */
  step: number;
  /** What the running statement has done to objects. If that statement goes on after an `await`, it does all of it again. */
  readonly uses: (() => void)[] = [];
  /** The subjects of its loops. */
  readonly iterated: Set<unknown> = new Set();
  /** By the spot of their key: the fields whose objects are known already. */
  readonly openFields: Map<number, { readonly holder: object; readonly isWrite: boolean }> = new Map();
  /** The spots whose next value comes from a random number. */
  readonly randomSpots: Set<number> = new Set();
  /** The call that has started it, if that has done so itself. */
  readonly startedBy: Call | undefined;
  /** What the code without probes that has called it was working with. */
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
    const call = this.#calls.get(facts.id) ?? {
      facts,
      caller: this,
      callee: undefined,
      isProbed: false,
      handed: [],
      randomPositions: new Set(),
    };
    this.#calls.set(facts.id, call);
    return call;
  }

  /** What the calls of the running statement have got so far. */
  get handed(): readonly unknown[] {
    return [...this.#calls.values()].flatMap(({ handed }) => handed);
  }
}
