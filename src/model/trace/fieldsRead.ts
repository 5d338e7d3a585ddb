// Finds the fields that an invariant asks for, so that a result can say which of them no node has ever had.

import { attempt } from '../attempt.ts';
import { type TranslatableText, translatableText } from '../texts/translatableText.ts';
import type { Invariant, NodeState } from './nodes.ts';

/** Calls the invariant once more and ignores its answer, because it may not work with proxies, as with `structuredClone`. */
export function addFieldsRead(read: Set<string>, { holds }: Invariant, nodes: Readonly<Record<string, NodeState>>): void {
  const note = (state: NodeState, key: string | symbol): NodeState => {
    if (typeof key === 'string' && key !== 'toJSON' && !(key in Object.prototype)) read.add(key);
    return state;
  };
  const traps: ProxyHandler<NodeState> = {
    get: (state, key) => Reflect.get(note(state, key), key),
    has: (state, key) => key in note(state, key),
  };
  const properties = Object.getOwnPropertyDescriptors(nodes);
  for (const property of Object.values(properties)) if (property.value) property.value = new Proxy(property.value, traps);
  attempt(() => holds(Object.defineProperties({}, properties)));
}

export function describeAbsentFields(names: readonly string[]): TranslatableText {
  return translatableText(
    'An invariant reads fields that no node has ever had: {0}. Check their spelling, and record them with --node-state or publish them as annotations.',
    names.toSorted().join(', '),
  );
}
