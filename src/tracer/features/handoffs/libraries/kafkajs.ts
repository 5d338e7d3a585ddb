// KafkaJS. The id of a message is its partition and its offset, which the sender learns unless it asks for no acknowledgment.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Id, Item } from '../items.ts';
import type { Library } from '../library.ts';
import { bytesOf } from '../payloads.ts';
import type { Sent } from '../sent.ts';

interface Runner {
  readonly consumerGroup: { readonly groupId: string };
  readonly eachMessage: unknown;
  readonly eachBatch: unknown;
}

interface Messages {
  readonly topic: string;
  readonly partition: number;
  readonly messages: readonly object[];
}

interface Produced {
  readonly topics: readonly { topicName: string; partitions: readonly { partition: number; baseOffset?: string; offset?: string }[] }[];
}

const runner = /\/src\/consumer\/runner\.js$/;
/** By the list of topics of one call, and by message. A program can send the same object several times. */
const sends = new SafeWeakMap<object, Map<object, (Sent | undefined)[]>>();
/** By group, topic and partition: the offset whose handler has failed last, and how often. */
const failures = new Map<string, { readonly offset: unknown; readonly count: number }>();

export const kafkajs: Library = {
  name: 'KafkaJS',
  kind: 'message',
  packages: { kafkajs: ['2.2', '3'] },
  points: [
    {
      file: /\/src\/producer\/messageProducer\.js$/,
      call: /sendMessages/,
      start: (handoffs, _, [{ acks, topicMessages }]: [{ acks: number; topicMessages: Messages[] }]) =>
        send(handoffs, topicMessages, acks !== 0),
    },
    {
      file: /\/src\/producer\/sendMessages\.js$/,
      call: /broker\.produce/,
      values: 'topicMessages',
      start: (_, [call]: [object], [{ topicData }]: [{ topicData: { topic: string; partitions: Messages[] }[] }]) => ({
        fulfilled(response: Produced | undefined) {
          for (const { topicName, partitions } of response?.topics ?? [])
            for (const { partition, offset, baseOffset = offset } of partitions) {
              const own = topicData.find(({ topic }) => topic === topicName)?.partitions.find((each) => +each.partition === partition);
              settle(call, own?.messages ?? [], partition, Number(baseOffset));
            }
        },
      }),
    },
    {
      file: runner,
      call: /this\.eachMessage/,
      values: 'this',
      start: (handoffs, [self]: [Runner], [{ topic, partition, message }]: [Messages & { message: object }]) =>
        handle(handoffs, self, { topic, partition, messages: [message] }, self.eachMessage),
    },
    {
      file: runner,
      call: /this\.eachBatch/,
      values: 'this',
      start: (handoffs, [self]: [Runner], [{ batch }]: [{ batch: Messages }]) =>
        batch.messages.length === 0 ? undefined : handle(handoffs, self, batch, self.eachBatch),
    },
  ],
};

function send(handoffs: Handoffs, topicMessages: readonly Messages[], awaitsId: boolean): CallObserver {
  const byMessage = new Map<object, (Sent | undefined)[]>();
  for (const { topic, messages } of topicMessages)
    for (const message of messages) {
      const sent = handoffs.send({ channel: topic, payload: awaitsId ? undefined : payloadOf(message), awaitsId, isUnique: true });
      byMessage.set(message, [...(byMessage.get(message) ?? []), sent]);
    }
  sends.set(topicMessages, byMessage);
  return { rejected: (error) => [...byMessage.values()].flat().forEach((sent) => void sent?.fail(error)) };
}

function settle(call: object, messages: readonly object[], partition: number, baseOffset: number): void {
  for (const [at, message] of messages.entries()) {
    const sent = sends.get(call)?.get(message)?.shift();
    sent?.settle(baseOffset >= 0 ? [partition, baseOffset + at, ...payloadOf(message)] : undefined);
  }
}

/** KafkaJS fetches the same messages again after an error, unless that says otherwise. */
function handle(handoffs: Handoffs, self: Runner, { topic, partition, messages }: Messages, handler: unknown): CallObserver {
  const { groupId } = self.consumerGroup;
  const place = `${groupId} ${topic} ${partition}`;
  const offset = dataProperty(messages[0], 'offset');
  const count = failures.get(place)?.offset === offset ? failures.get(place)!.count + 1 : 1;
  const itemOf = (message: object): Item => {
    const payload = payloadOf(message);
    return { channel: topic, id: [partition, Number(dataProperty(message, 'offset')), ...payload], payload };
  };
  return handoffs.handle({
    items: messages.map((message) => ({ ...itemOf(message), attempt: count })),
    subscriber: groupId,
    handler,
    willRetry(error) {
      failures.set(place, { offset, count });
      return dataProperty(error, 'retriable') !== false;
    },
  });
}

/** It is also a part of the id, because the offsets of two clusters can be equal. */
function payloadOf(message: object): Id {
  return [bytesOf(dataProperty(message, 'value'))];
}
