// A state machine together with the sessions of its clients, as the log and the snapshots contain them.

import { type MachineInput, type MachineOutput, type StateMachine, wrapMachine } from '../stateMachine.ts';
import { KeyValues } from './keyValues.ts';
import { type Refusal, type Session, type SessionCommand, Sessions } from './sessions.ts';
import type { Range, Transaction, TransactionResult } from './transaction.ts';

export type Command = { readonly openSession: true } | ((Transaction | MachineInput) & { readonly once?: SessionCommand });

export type Query = Range | MachineInput;

type Result = TransactionResult | MachineOutput;

export type Answer = Result | { readonly kind: 'session'; readonly session: number } | Refusal;

/** A snapshot has these fields besides those of the machine. */
interface SavedSessions {
  readonly lastSession: number;
  readonly sessions: readonly Session<Result>[];
}

export class Store {
  readonly #machine: { read(query: Query): Result } & StateMachine<object, Result, object>;
  #sessions = new Sessions<Result>();
  #lastSession = 0;

  constructor(machine?: StateMachine) {
    this.#machine = machine === undefined ? new KeyValues() : wrapMachine(machine);
  }

  /** Executes a `Command` in JSON. */
  apply(json: string): Answer {
    const command = JSON.parse(json) as Command;
    if ('openSession' in command) {
      this.#lastSession += 1;
      this.#sessions.open(this.#lastSession);
      return { kind: 'session', session: this.#lastSession };
    }
    if (command.once === undefined) return this.#machine.apply(command);
    return this.#sessions.executeOnce(command.once, () => this.#machine.apply(command));
  }

  read(query: Query): Result {
    return this.#machine.read(query);
  }

  save(): string {
    const saved: SavedSessions = { ...this.#machine.snapshot(), lastSession: this.#lastSession, sessions: this.#sessions.all };
    return JSON.stringify(saved);
  }

  /** Replaces everything by what `save` has returned. A server without a snapshot starts with an empty string. */
  restore(state: string): void {
    if (state === '') return;
    const { lastSession, sessions, ...snapshot } = JSON.parse(state) as SavedSessions;
    this.#machine.restore(snapshot);
    this.#sessions = new Sessions(sessions);
    this.#lastSession = lastSession;
  }
}
