// An actor that lives in this thread: its name and its mailbox, which outlast its lives.

import { beginAs, TracedMailbox } from './annotations.ts';
import type { Environment, Life } from './life.ts';
import { defaultMailbox, Mailbox } from './mailbox.ts';
import type { RestartType } from './options.ts';
import type { Inbox, Registry } from './registry.ts';
import type { ActorSpec } from './specs.ts';
import type { Child } from './supervisor.ts';

export class LocalActor implements Child, Inbox {
  readonly name: string;
  readonly restartType: RestartType;
  readonly #actor: ActorSpec['actor'];
  readonly #registry: Registry;
  readonly #environment: Environment;

  constructor(name: string, spec: ActorSpec, registry: Registry, spawn: Environment['spawn']) {
    const { mailbox = defaultMailbox, restartType = 'permanent', messageTimeoutMs = Infinity, stopTimeoutMs = 5000 } = spec;
    this.name = name;
    this.restartType = restartType;
    this.#actor = spec.actor;
    this.#registry = registry;
    const drop = (message: unknown) => registry.reject(name, message, 'mailboxFull');
    this.#environment = {
      clock: registry.clock,
      spawn,
      self: registry.reference(name),
      find: (other) => registry.reference(other),
      mailbox: registry.isTraced ? new TracedMailbox(name, mailbox, drop) : new Mailbox(mailbox, drop),
      messageTimeoutMs,
      stopTimeoutMs,
    };
  }

  put(message: unknown): Promise<void> | undefined {
    return this.#environment.mailbox.put(message);
  }

  /** Messages that come while the actor starts wait in the mailbox; so do those that a crashed actor has left. */
  start(): Promise<Life> {
    this.#registry.open(this.name, this);
    return beginAs(this.#actor, this.#environment);
  }

  close(): void {
    this.#registry.close(this.name, this);
    for (const message of this.#environment.mailbox.clear()) this.#registry.reject(this.name, message, 'stopped');
  }
}
