// Reports the chunks of the body of one outgoing call, and its end.

import { subscribe } from '../base/guard.ts';
import { SafeWeakMap } from '../base/intrinsics.ts';
import { observeInstance } from '../base/patch.ts';
import { dataProperty } from '../base/properties.ts';
import type { HttpCall } from '../resources/httpMessages.ts';

export interface BodyListener {
  readonly isEmpty: boolean;
  add(chunk: unknown): void;
  complete(): void;
}

const part = 'outgoing calls';
/** By the request of undici, or by the stream of HTTP/2. */
const listeners = new SafeWeakMap<object, BodyListener>();
let isSubscribed = false;

export function followBody({ client, request, bodyLength }: HttpCall, listener: BodyListener): void {
  const hasNone = bodyLength === 0 || (client === 'undici' && dataProperty(request, 'body') === null);
  if (hasNone) return listener.complete();
  if (client === 'node:http') return followNodeRequest(request, listener);

  listeners.set(request, listener);
  if (!isSubscribed) subscribeToChunks();
  isSubscribed = true;
}

function followNodeRequest(request: object, listener: BodyListener): void {
  observeInstance(part, request, 'write', { before: (_, args) => listener.add(args[0]), raisesLimit: true });
  observeInstance(part, request, 'end', {
    before(_, args) {
      listener.add(args[0]);
      listener.complete();
    },
    raisesLimit: true,
  });
}

function subscribeToChunks(): void {
  const listenerOf = (key: unknown): BodyListener | undefined => listeners.get(key as object);
  // Older versions report the end of a body, but not its chunks.
  const complete = (listener: BodyListener | undefined): unknown => listener?.isEmpty === false && listener.complete();
  subscribe(part, 'undici:request:bodyChunkSent', (message) => listenerOf(message.request)?.add(message.chunk));
  subscribe(part, 'undici:request:bodySent', (message) => complete(listenerOf(message.request)));
  subscribe(part, 'http2.client.stream.bodyChunkSent', ({ stream, writev, data }) => {
    const listener = listenerOf(stream);
    if (!writev) return listener?.add(data);
    const chunks = data as readonly unknown[];
    for (let at = 0; at < chunks.length; at++) listener?.add(dataProperty(chunks[at], 'chunk') ?? chunks[at]);
  });
  subscribe(part, 'http2.client.stream.bodySent', ({ stream }) => complete(listenerOf(stream)));
}
