// Notices when an invariant reads a value that is not known, because its answer then says nothing.

import { attempt } from '../attempt.ts';
import { type TranslatableText, translatableText } from '../texts/translatableText.ts';
import type { Invariant, NodeState } from './nodes.ts';

/** The value of a field that has several holders, or that is no scalar. */
const unknownValue = '?';

/** Asks one invariant. */
export class UnknownReads {
  /** The fields of which it has read an unknown value. */
  readonly fields: Set<string> = new Set();
  /** The states in which the current call has read one. */
  readonly #states = new Set<NodeState>();

  /** Returns a state for {@link ask}. It has getters, because `structuredClone` refuses a proxy. */
  watch(state: NodeState): NodeState {
    const unknown = Object.keys(state).filter((field) => state[field] === unknownValue);
    if (unknown.length === 0) return state;
    const watched = { ...state };
    for (const field of unknown) {
      const get = (): string => {
        this.fields.add(field);
        this.#states.add(watched);
        return unknownValue;
      };
      Object.defineProperty(watched, field, { get });
    }
    return Object.freeze(watched);
  }

  /** The answer of the invariant. A violation counts only if it remains without the nodes of which it has read an unknown value. */
  ask(holds: Invariant['holds'], nodes: Readonly<Record<string, NodeState>>): unknown {
    if (this.#states.size > 0) this.#states.clear();
    const answer = holds(nodes);
    if (answer !== false || this.#states.size === 0) return answer;
    const known = Object.entries(Object.getOwnPropertyDescriptors(nodes)).filter(([, { value }]) => !this.#states.has(value!));
    this.#states.clear();
    const isViolated = (properties: typeof known): boolean =>
      attempt(() => holds(Object.defineProperties({}, Object.fromEntries(properties)))) === false;
    // One that is false without any node, such as "exactly one leader", may only miss the nodes that were left out.
    return !(isViolated(known) && this.#states.size === 0 && !isViolated([]));
  }
}

export function describeUnknownReads(invariant: string, fields: Iterable<string>): TranslatableText {
  return translatableText('{0} was not checked: it read an unrecorded value of {1}.', invariant, [...fields].toSorted().join(', '));
}
