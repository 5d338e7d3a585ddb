// The state machine of the key-value store: the keys in order, with their values and revisions.

import type { StateMachine } from '../stateMachine.ts';
import type { Comparison, KeyRange, KeyValue, Operation, OperationResult, Range, Transaction, TransactionResult } from './transaction.ts';

interface Snapshot {
  readonly revision: number;
  readonly keyValues: readonly KeyValue[];
}

export class KeyValues implements StateMachine<Transaction, TransactionResult, Snapshot> {
  /** As in etcd, an empty store has the revision 1. */
  revision = 1;
  #byKey = new Map<string, KeyValue>();
  #sortedKeys: string[] = [];

  snapshot(): Snapshot {
    return { revision: this.revision, keyValues: this.#sortedKeys.map((key) => this.#byKey.get(key)!) };
  }

  restore({ revision, keyValues }: Snapshot): void {
    this.revision = revision;
    this.#byKey = new Map(keyValues.map((keyValue) => [keyValue.key, keyValue]));
    this.#sortedKeys = keyValues.map(({ key }) => key);
  }

  read(range: Range): TransactionResult {
    return this.apply({ success: [{ kind: 'range', ...range }] });
  }

  apply({ compare = [], success = [], failure = [] }: Transaction): TransactionResult {
    const succeeded = compare.every((comparison) => this.#isTrue(comparison));
    const revision = this.revision + 1;
    const results = (succeeded ? success : failure).map((operation) => this.#do(operation, revision));
    return { kind: 'transaction', revision: this.revision, succeeded, results };
  }

  #isTrue({ target, result, operand, ...range }: Comparison): boolean {
    const values = this.#keysIn(range).map((key) => this.#byKey.get(key)![target]);
    if (values.length === 0 && target === 'value') return false;
    return (values.length === 0 ? [0] : values).every((value) => {
      return { equal: value === operand, notEqual: value !== operand, greater: value > operand, less: value < operand }[result];
    });
  }

  /** If the operation changes something, the store has the given revision afterwards. */
  #do(operation: Operation, revision: number): OperationResult {
    if (operation.kind === 'put') {
      this.#put(operation.key, operation.value, revision);
      return { kind: 'put' };
    }
    const keys = this.#keysIn(operation);
    if (operation.kind === 'range') {
      const limited = operation.limit ? keys.slice(0, operation.limit) : keys;
      return { kind: 'range', keyValues: limited.map((key) => this.#byKey.get(key)!), count: keys.length };
    }
    if (keys.length > 0) {
      this.#sortedKeys.splice(this.#position(keys[0]!), keys.length);
      for (const key of keys) this.#byKey.delete(key);
      this.revision = revision;
    }
    return { kind: 'delete', deleted: keys.length };
  }

  #put(key: string, value: string, revision: number): void {
    const previous = this.#byKey.get(key);
    if (previous === undefined) this.#sortedKeys.splice(this.#position(key), 0, key);
    const { createRevision, version } = previous ?? { createRevision: revision, version: 0 };
    this.#byKey.set(key, { key, value, createRevision, modRevision: revision, version: version + 1 });
    this.revision = revision;
  }

  #keysIn({ key, rangeEnd }: KeyRange): readonly string[] {
    if (rangeEnd === undefined) return this.#byKey.has(key) ? [key] : [];
    return this.#sortedKeys.slice(this.#position(key), rangeEnd === '\0' ? undefined : this.#position(rangeEnd));
  }

  /** Returns how many keys are smaller. */
  #position(key: string): number {
    let low = 0;
    let high = this.#sortedKeys.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#sortedKeys[middle]! < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
