// Transient subscriptions: the broker forwards each publication once and stores nothing.
// MQTT 3.1.1, §4.3.1 (QoS 0). Redis Pub/Sub works in the same way.

import { connectionFaults } from '../faults.ts';
import { broker, type Command, labelCommand, type PubSub } from './pubsub.ts';

const renewalMs = 300;

export const transient: PubSub<Command> = {
  name: 'transient',
  lesson: 'The broker forwards each publication once. A subscriber that is down misses it.',
  // There are no sequence numbers, so the order depends on the connections.
  tolerates: connectionFaults,
  guarantees: [],
  label: labelCommand,

  broker(node) {
    const subscriptions = new Map<number, readonly string[]>();
    return (command, from) => {
      if (command.kind === 'subscribe') {
        subscriptions.set(from, command.topics);
        node.note({ kind: 'subscribed', subscriber: from });
        return;
      }
      for (const [subscriber, topics] of subscriptions) {
        if (topics.includes(command.publication.topic)) node.send(subscriber, command);
      }
    };
  },

  connect(node, deliver) {
    function subscribe(topics: readonly string[]): void {
      node.send(broker, { kind: 'subscribe', topics });
      // A broker that restarts has forgotten its subscribers.
      node.after(renewalMs, () => subscribe(topics));
    }
    return {
      subscribe,
      publish: (publication) => node.send(broker, { kind: 'publish', publication }),
      receive(command) {
        if (command.kind === 'publish') deliver(command.publication);
      },
    };
  },
};
