// The workload and the measurements of publish/subscribe: two publishers, a broker and two subscribers.

import { range, select } from '../counting.ts';
import { type Conditions, faultScript, noFaults } from '../faults.ts';
import type { Node, Scenario } from '../runtime/node.ts';
import { run, type Study } from '../study.ts';
import { fifoPerPublisher, nothingMissed, onlySubscribedTopics } from './laws.ts';
import { broker, label, type Note, names, type PubSub, roles } from './pubsub.ts';

function runClient<Message>(node: Node<Message, Note>, variant: PubSub<Message>, count: number) {
  const { publishes, subscribes } = roles[node.id];
  const client = variant.connect(node, (publication) => node.note({ kind: 'delivered', publication }));

  function publishNext(topic: string): void {
    const publication = { topic, publisher: node.id, number: (node.load<number>('published') ?? 0) + 1 };
    if (publication.number > count) return;
    node.save('published', publication.number);
    node.note({ kind: 'published', publication });
    client.publish(publication);
    node.after(140, () => publishNext(topic));
  }

  if (publishes) node.after(70 * node.id, () => publishNext(publishes));
  if (subscribes) {
    node.note({ kind: 'interested', topics: subscribes });
    client.subscribe(subscribes);
  }
  return client.receive;
}

function describe(note: Note): string | undefined {
  if (note.kind === 'interested') return `subscribes to ${note.topics.join(' and ')}`;
  if (note.kind === 'subscribed') return undefined;
  return `${note.kind === 'published' ? 'publishes' : 'gets'} ${label(note.publication)}`;
}

/** Each publisher publishes `count` times. */
export function pubSubScenario<Message>(variant: PubSub<Message>, count: number, conditions: Conditions): Scenario<Message, Note> {
  const program = (node: Node<Message, Note>) => (node.id === broker ? variant.broker(node) : runClient(node, variant, count));
  return { ...conditions, names, program, describe, label: variant.label, untilMs: 6000 };
}

export function studyPubSub<Message>(variant: PubSub<Message>): Study<Message, Note> {
  const laws = [onlySubscribedTopics, fifoPerPublisher, ...variant.guarantees];
  const trial = (seed: number) => pubSubScenario(variant, 6, faultScript(seed, variant.tolerates, range(names.length)));
  const crash = { kind: 'crash', nodes: [names.indexOf('shipping')], fromMs: 190, untilMs: 420 } as const;
  const story = (seed: number) => ({ ...pubSubScenario(variant, 3, noFaults(seed)), faults: [crash], untilMs: 600 });

  function measure(seeds: readonly number[]) {
    const histories = seeds.map((seed) => run(trial(seed), laws));
    const missed = histories.flatMap((history) => [...nothingMissed(history)]).length;
    const total = missed + select(histories.flat(), 'delivered').length;
    return [{ quantity: 'deliveries missed', measured: `${missed} of ${total}`, expected: laws.includes(nothingMissed) ? '0' : '> 0' }];
  }

  return { name: variant.name, lesson: variant.lesson, topic: 'pubsub', laws, optionalLaws: [nothingMissed], story, trial, measure };
}
