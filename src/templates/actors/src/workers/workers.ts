// The workers of a system. The main thread spreads the actors over them and passes on what they send to each other.

import { rootOf } from '../names.ts';
import type { Inbox, Registry, Transport } from '../registry.ts';
import type { Outcome, ReplyAddress } from '../reply.ts';
import type { ActorSpec } from '../specs.ts';
import type { Child } from '../supervisor.ts';
import { RemoteActor } from './remoteActor.ts';
import { Worker, type WorkersOptions } from './worker.ts';

export class Workers implements Transport {
  readonly #registry: Registry;
  readonly #actors: string;
  readonly #workers: readonly Worker[];
  #placed = 0;

  constructor(options: WorkersOptions, registry: Registry) {
    const { count, actors, kind = 'thread', maxStallMs = 10_000 } = options;
    this.#registry = registry;
    this.#actors = actors;
    this.#workers = Array.from({ length: count }, (_, index) => new Worker(index + 1, { count, actors, kind, maxStallMs }, registry));
  }

  place(name: string, { actor, ...options }: ActorSpec): Child {
    const worker = this.#workers[this.#placed++ % this.#workers.length]!;
    return new RemoteActor(name, () => this.#exportedName(actor), options, worker, this.#registry);
  }

  inboxFor(name: string): Inbox | undefined {
    return this.#workers.find((worker) => worker.actorNames.has(rootOf(name)))?.connection?.outbox(name);
  }

  reply(address: ReplyAddress, outcome: Outcome): void {
    this.#workers.find(({ thread }) => thread === address.thread)?.connection?.send({ kind: 'outcome', address, outcome });
  }

  async close(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.close()));
  }

  async #exportedName(actor: ActorSpec['actor']): Promise<string> {
    const exports: Record<string, unknown> = await import(this.#actors);
    const name = Object.keys(exports).find((key) => exports[key] === actor);
    if (name === undefined) throw new Error(`${this.#actors} doesn't export this actor, so a worker can't start it.`);
    return name;
  }
}
