// Notes the datagrams that arrive before an earlier one of the same sender. The usual latency is enough for that, without any fault.

import { entryOf } from '../../model/entryOf.ts';
import type { Message, SimulatedNode } from './stage.ts';

export interface Overtaking {
  readonly message: Message;
  readonly overtaken: Message;
  readonly to: SimulatedNode;
  readonly atMs: number;
}

const maxKept = 3;

export class Overtakings {
  /** The latest ones. */
  latest: readonly Overtaking[] = [];
  /** By a sender and a receiver, in the order in which they were sent. */
  readonly #underWay = new Map<string, Set<Message>>();

  noteSent(message: Message, to: SimulatedNode): void {
    this.#underWayWith(message, to).add(message);
  }

  noteArrived(message: Message, to: SimulatedNode, atMs: number): void {
    const underWay = this.#underWayWith(message, to);
    const [oldest] = underWay;
    if (!underWay.delete(message) || oldest === message) return;
    this.latest = [...this.latest, { message, overtaken: oldest!, to, atMs }].slice(-maxKept);
  }

  #underWayWith({ from }: Message, to: SimulatedNode): Set<Message> {
    return entryOf(this.#underWay, `${from.id}>${to.id}`, () => new Set<Message>());
  }
}
