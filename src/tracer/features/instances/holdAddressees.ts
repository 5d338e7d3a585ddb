// Predicts to which node a harness will deliver an entry of its queue. Each delivery rules out the fields that have named another node.

import { isData, someField } from './contents.ts';
import type { Instance } from './instance.ts';
import type { Owners } from './owners.ts';

type Field = string | number | typeof holderField;
/** By field of an entry: the node that its value is, or whose id it is. */
export type Candidates = ReadonlyMap<Field, Instance>;

/** It stands for the node that has the queue as its field. */
const holderField: unique symbol = Symbol('holder');

export class Addressees {
  /** Those that have named the receiver in every delivery. Undefined before the first one. */
  #fields: readonly Field[] | undefined;

  get isConfirmed(): boolean {
    return this.#fields?.length === 1;
  }

  /** Undefined unless the fields agree. */
  predict(candidates: Candidates, from: Instance): Instance | undefined {
    const nodes = this.#fields?.map((field) => candidates.get(field)) ?? [...candidates.values()].filter((node) => node !== from);
    return nodes.every((node) => node === nodes[0]) ? nodes[0] : undefined;
  }

  learn(candidates: Candidates, to: Instance): void {
    this.#fields = (this.#fields ?? [...candidates.keys()]).filter((field) => candidates.get(field) === to);
  }
}

/** `nodes`: the oldest first, because a later test can use the same ids. */
export function findCandidates(entry: unknown, holder: unknown, nodes: readonly Instance[], owners: Owners): Candidates {
  const found = new Map<Field, Instance>();
  const add = (value: unknown, field: Field): boolean => {
    const node = isData(value) || value === undefined ? owners.instanceOf(value) : nodes.findLast(({ key }) => key === value);
    if (node !== undefined) found.set(field, node);
    return false;
  };
  add(holder, holderField);
  someField(entry, add);
  return found;
}
