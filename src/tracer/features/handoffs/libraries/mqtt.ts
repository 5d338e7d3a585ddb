// The package mqtt. A broker gives each hop an id of its own, so only the topic and the payload link a message.

import { dataProperty } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Item } from '../items.ts';
import type { Library } from '../library.ts';
import { observeListeners } from '../listenerCalls.ts';
import { bytesOf } from '../payloads.ts';

type Emitted = [event: string, topic: unknown, payload: unknown, packet?: { readonly dup?: boolean }];

export const mqtt: Library = {
  name: 'MQTT',
  kind: 'message',
  hasDataInChannels: true,
  packages: { mqtt: ['5.0', '6'] },
  points: [
    {
      file: /\/build\/(?:src\/)?lib\/client\.js$/,
      inside: /publish/,
      call: /this\._checkDisconnecting/,
      values: 'topic, message',
      start(handoffs, [topic, payload]: [unknown, unknown]) {
        const sent = handoffs.send(itemOf(handoffs, topic, payload));
        return { returned: (isRefused) => void (isRefused === true && sent?.settle(undefined, 'Error')) };
      },
    },
    {
      file: /\/build\/(?:src\/)?lib\/handlers\/(?:publish|pubrel)\.js$/,
      call: /client\.emit/,
      values: 'client',
      start: (handoffs, [client]: [object], args: Emitted) => handle(handoffs, client, args),
    },
  ],
};

function handle(handoffs: Handoffs, client: object, [event, topic, payload, packet]: Emitted): CallObserver | undefined {
  const handler = event === 'message' ? dataProperty(dataProperty(client, '_events'), event) : undefined;
  if (handler === undefined) return undefined;
  const items = [{ ...itemOf(handoffs, topic, payload), attempt: packet?.dup ? 2 : 1 }];
  return observeListeners(handoffs, handoffs.handle({ items, subscriber: client, handler }));
}

function itemOf({ hashesPayloads }: Handoffs, topic: unknown, payload: unknown): Item {
  return { channel: typeof topic === 'string' ? topic : '', payload: hashesPayloads ? [bytesOf(payload)] : undefined };
}
