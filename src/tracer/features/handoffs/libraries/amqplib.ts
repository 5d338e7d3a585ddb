// Describes amqplib. RabbitMQ gives a message no id, so only its payload or a `traceparent` links it.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { util } from '../../../base/nodeUtil.ts';
import { dataProperty, definerOf, isObject } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Item } from '../items.ts';
import type { Library } from '../library.ts';
import { bytesOf, traceparentOf } from '../payloads.ts';

interface Fields {
  readonly exchange: string;
  readonly routingKey: string;
  readonly deliveryTag: number;
  readonly consumerTag: string;
  readonly redelivered?: boolean;
  readonly multiple?: boolean;
  readonly requeue?: boolean;
}

interface Message {
  readonly fields: Fields;
  readonly properties: unknown;
  readonly content: unknown;
}

interface Consumer {
  readonly queue: string;
  readonly acknowledges: boolean;
}

const channelFile = /\/lib\/channel\.js$/;
const models = /\/lib\/(?:channel|callback)_model\.js$/;
/** By channel and tag. */
const consumers = new SafeWeakMap<object, Map<string, Consumer>>();
/** The handlings whose function has returned no promise. They last until their message is acknowledged. */
const endsAtAck = new WeakSet<object>();
const acknowledged = new WeakSet<object>();

export const amqplib: Library = {
  name: 'amqplib',
  kind: 'message',
  hasDataInChannels: true,
  packages: { amqplib: ['0.10', '3'] },
  points: [
    {
      file: channelFile,
      call: /this\.connection\.sendMessage/,
      values: 'this',
      start(handoffs, [channel]: [object], [, , fields, , properties, content]: [unknown, unknown, Fields, unknown, unknown, unknown]) {
        const sent = handoffs.send({ ...itemOf({ fields, properties, content }), server: serverOf(channel) });
        return { rejected: (error) => sent?.fail(error) };
      },
    },
    { file: /\/lib\/mux\.js$/, inside: /_scheduleRead/, call: /\w+\._readIncoming/, start: (handoffs) => handoffs.writesForAll() },
    {
      file: models,
      call: /(?:this|self)\.registerConsumer/,
      values: "typeof self === 'object' && self.consumers ? self : this, fields",
      start(_, [channel, { queue, noAck }]: [object, { queue: string; noAck?: boolean }], [tag]: [string]) {
        consumers.set(channel, (consumers.get(channel) ?? new Map()).set(tag, { queue, acknowledges: !noAck }));
      },
    },
    {
      file: channelFile,
      call: /(?:this|self)\.consumers\.delete/,
      values: 'this',
      start: (_, [channel]: [object], [tag]: [string]) => void consumers.get(channel)?.delete(tag),
    },
    {
      file: channelFile,
      inside: /dispatchMessage/,
      call: /consumer/,
      values: 'this, consumer',
      start: (handoffs, [channel, handler]: [object, unknown], [message]: [Message | null]) =>
        message === null ? undefined : handle(handoffs, channel, message, handler),
    },
    {
      file: models,
      inside: /ack|ackAll|nack|nackAll|reject/,
      call: /this\.sendImmediately/,
      values: 'this',
      start: (handoffs, [channel]: [object], [, fields]: [unknown, Fields]) => acknowledge(handoffs, channel, fields),
    },
  ],
};

function handle(handoffs: Handoffs, channel: object, message: Message, handler: unknown): CallObserver {
  const { consumerTag, deliveryTag, redelivered } = message.fields;
  const { queue = '', acknowledges = false } = consumers.get(channel)?.get(consumerTag) ?? {};
  const isRepeated = redelivered || dataProperty(dataProperty(message.properties, 'headers'), 'x-death') !== undefined;
  const item = { ...itemOf(message), server: serverOf(channel), attempt: isRepeated ? 2 : 1 };
  const title = queue === '' || queue.startsWith('amq.gen-') ? item.channel : queue;
  const lacksAck = (): boolean => acknowledges && !acknowledged.has(handling);
  const handling = handoffs.handle({ items: [item], title, subscriber: queue || channel, handler, key: [channel, deliveryTag], lacksAck });
  const returned = (value: unknown): null | undefined => {
    handling.returned();
    const isOpen = lacksAck() && !util.types.isPromise(value);
    if (isOpen) endsAtAck.add(handling);
    return isOpen ? null : undefined;
  };
  return { returned, fulfilled: () => handling.fulfilled(), rejected: (error) => handling.rejected(error), lost: () => handling.lost() };
}

function serverOf(channel: object): string {
  const { connection } = channel as { connection?: { serverProperties?: { cluster_name?: string }; stream?: { remotePort?: number } } };
  return `${connection?.serverProperties?.cluster_name} ${connection?.stream?.remotePort}`;
}

/** Only a negative acknowledgment has `requeue`. The tag 0 stands for all. */
function acknowledge(handoffs: Handoffs, channel: object, { deliveryTag, multiple, requeue }: Fields): void {
  const tags = multiple ? [...handoffs.findAll(channel).keys()].filter((tag) => Number(tag) <= (deliveryTag || Infinity)) : [deliveryTag];
  for (const tag of tags) {
    const handling = handoffs.find(channel, tag);
    if (handling === undefined || acknowledged.has(handling)) continue;
    acknowledged.add(handling);
    if (requeue !== undefined) handling.outcome = requeue ? 'retried' : 'failed';
    if (endsAtAck.has(handling)) handling.fulfilled();
  }
}

/** Users choose the other ids of a message, and may use them again, so these only tell payloads apart. */
function itemOf({ fields: { exchange, routingKey }, properties, content }: Message): Item {
  const textOf = (name: string): string => `${dataProperty(properties, name) ?? ''}`;
  // The headers of a send inherit from those of the user.
  const headers = dataProperty(properties, 'headers');
  const parent = isObject(headers) ? traceparentOf(dataProperty(definerOf(headers, 'traceparent'), 'traceparent')) : undefined;
  const parts = [parent ?? '', textOf('messageId'), textOf('correlationId'), bytesOf(content)];
  const channel = [exchange, routingKey].filter(Boolean).join('/');
  return parent === undefined ? { channel, payload: parts } : { channel, id: parts };
}
