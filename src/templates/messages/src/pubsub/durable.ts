// Durable subscriptions: a publication stays on a disk until the next node has acknowledged it.
// Java Message Service 1.1, §6.11.1. Compare with transient.ts: the routing is the same, but the links and the storage differ.

import { allFaults } from '../faults.ts';
import { nothingMissed } from './laws.ts';
import { broker, type Command, labelCommand, type PubSub } from './pubsub.ts';
import { openLinks, type Packet } from './reliableLinks.ts';

export const durable: PubSub<Packet<Command>> = {
  name: 'durable',
  lesson: 'The broker keeps each publication until its subscribers have acknowledged it. A subscriber that was down catches up.',
  tolerates: allFaults,
  guarantees: [nothingMissed],
  label: (packet) => (packet.kind === 'data' ? labelCommand(packet.payload) : packet.kind),

  broker(node) {
    const subscriptions = node.load<Map<number, readonly string[]>>('subscriptions') ?? new Map<number, readonly string[]>();
    const links = openLinks(node, (command, from) => {
      if (command.kind === 'subscribe') {
        node.save('subscriptions', subscriptions.set(from, command.topics));
        node.note({ kind: 'subscribed', subscriber: from });
        return;
      }
      // Each link has its own backlog, so a subscriber that is down does not delay the others.
      for (const [subscriber, topics] of subscriptions) {
        if (topics.includes(command.publication.topic)) links.send(subscriber, command);
      }
    });
    return links.receive;
  },

  connect(node, deliver) {
    const links = openLinks(node, (command) => {
      if (command.kind === 'publish') deliver(command.publication);
    });
    return {
      subscribe: (topics) => links.send(broker, { kind: 'subscribe', topics }),
      publish: (publication) => links.send(broker, { kind: 'publish', publication }),
      receive: links.receive,
    };
  },
};
