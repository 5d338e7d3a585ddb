// A network that delays, loses, repeats and reorders messages, and can be cut in one direction.

import { nameOf, nodeOf } from '../../src/annotations.ts';
import type { Message, ServerId } from '../../src/core/messages.ts';
import type { World } from './world.ts';

/** The id tells the tracer which message has arrived. */
type Deliver = (message: Message, id: number) => void;

export class SimulatedNetwork {
  lossRate = 0;
  repeatRate = 0;
  delayMs = { min: 0.5, max: 5 };
  readonly #world: World;
  readonly #deliver: Deliver;
  readonly #cuts = new Set<string>();
  #lastId = 0;

  constructor(world: World, deliver: Deliver) {
    this.#world = world;
    this.#deliver = deliver;
  }

  cut(from: ServerId, to: ServerId): void {
    this.#cuts.add(`${from} ${to}`);
  }

  heal(): void {
    this.#cuts.clear();
  }

  send(message: Message): void {
    const { random } = this.#world;
    const id = ++this.#lastId;
    this.#world.publish(() => ({ node: nodeOf(message.from), send: id, to: nodeOf(message.to), name: nameOf(message) }));
    if (random.chance(this.repeatRate)) this.#plan(message, id);
    if (!random.chance(this.lossRate)) this.#plan(message, id);
  }

  #plan(message: Message, id: number): void {
    const { min, max } = this.delayMs;
    this.#world.after(this.#world.random.between(min, max), () => {
      if (!this.#cuts.has(`${message.from} ${message.to}`)) this.#deliver(message, id);
    });
  }
}
