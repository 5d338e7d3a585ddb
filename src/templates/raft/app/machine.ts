// Your state machine. This one hands out locks.
// Each server has a copy, and applies the same commands in the same order.

import type { StateMachine } from '../src/stateMachine.ts';

export interface Command {
  readonly kind: 'acquire' | 'release';
  readonly lock: string;
  readonly owner: string;
}

type Snapshot = [lock: string, owner: string][];

export class Machine implements StateMachine<Command, boolean, Snapshot> {
  #owners = new Map<string, string>();

  /** Use only the command and the state here: no clock, random number or I/O. */
  apply({ kind, lock, owner }: Command): boolean {
    if (kind === 'release') return this.#owners.get(lock) === owner && this.#owners.delete(lock);
    if (this.#owners.has(lock)) return false;
    this.#owners.set(lock, owner);
    return true;
  }

  read(lock: string): string | null {
    return this.#owners.get(lock) ?? null;
  }

  snapshot(): Snapshot {
    return [...this.#owners];
  }

  restore(snapshot: Snapshot): void {
    this.#owners = new Map(snapshot);
  }
}
