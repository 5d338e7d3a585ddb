// Publish/subscribe: publishers name a topic, and only the broker knows who is interested in it.

import type { FaultModel } from '../faults.ts';
import type { Node, Program, Receive } from '../runtime/node.ts';
import type { Law, Variant } from '../study.ts';

export const broker = 0;
export const roles = [
  { name: 'broker' },
  { name: 'shop', publishes: 'order' },
  { name: 'support', publishes: 'refund' },
  { name: 'billing', subscribes: ['order', 'refund'] },
  { name: 'shipping', subscribes: ['order'] },
];
export const names = roles.map(({ name }) => name);

export interface Publication {
  readonly topic: string;
  readonly publisher: number;
  /** Each publisher counts from 1. */
  readonly number: number;
}

export type Command = { kind: 'subscribe'; topics: readonly string[] } | { kind: 'publish'; publication: Publication };

export type Note =
  | { kind: 'interested'; topics: readonly string[] }
  | { kind: 'subscribed'; subscriber: number }
  | { kind: 'published' | 'delivered'; publication: Publication };

export interface Client<Message> {
  publish(publication: Publication): void;
  subscribe(topics: readonly string[]): void;
  readonly receive: Receive<Message>;
}

export interface PubSub<Message> extends Variant {
  readonly tolerates: FaultModel;
  /** In addition to the laws that hold for every variant. */
  readonly guarantees: readonly Law<Note>[];
  readonly broker: Program<Message, Note>;
  label(message: Message): string;
  connect(node: Node<Message, Note>, deliver: (publication: Publication) => void): Client<Message>;
}

export const label = ({ topic, number }: Publication) => `${topic} ${number}`;
export const labelCommand = (command: Command) => (command.kind === 'publish' ? label(command.publication) : command.kind);
