// A minimal client of the inspector protocol, which evaluates expressions.

import { addressOf } from '../../model/schedule/servers.ts';
import type { Address } from './listeningPorts.ts';

const timeoutMs = 30_000;

interface Response {
  readonly id?: number;
  readonly error?: { readonly message: string };
  readonly result?: { readonly result: { readonly value?: unknown; readonly description?: string }; readonly exceptionDetails?: object };
}

export interface InspectorClient {
  /** Rejects if the expression throws, the connection closes, or there is no answer in time. */
  evaluate(expression: string): Promise<unknown>;
  /** Never rejects. */
  disconnect(): Promise<unknown>;
}

/** Rejects if there is no inspector at this address. After `giveUp` has aborted, each call rejects. */
export async function connectInspector({ host, port }: Address, giveUp: AbortSignal): Promise<InspectorClient> {
  const signal = AbortSignal.any([giveUp, AbortSignal.timeout(timeoutMs)]);
  const list = await fetch(`http://${addressOf(host, port)}/json/list`, { redirect: 'error', signal });
  const [{ id: target }] = (await list.json()) as [{ readonly id: string }];
  // Not the URL in the list, which could lead anywhere.
  const socket = new WebSocket(`ws://${addressOf(host, port)}/${encodeURIComponent(target)}`);
  await awaitEvent(socket, giveUp, 'open', () => true);
  let lastId = 0;
  return {
    async evaluate(expression) {
      const id = ++lastId;
      socket.send(JSON.stringify({ id, method: 'Runtime.evaluate', params: { expression, returnByValue: true } }));
      const { result, error } = await awaitEvent(socket, giveUp, 'message', (event) => {
        const response = JSON.parse((event as MessageEvent).data) as Response;
        return response.id === id ? response : undefined;
      });
      if (result === undefined || result.exceptionDetails !== undefined) throw new Error(error?.message ?? result?.result.description);
      return result.result.value;
    },
    disconnect() {
      socket.close();
      return awaitEvent(socket, giveUp, 'close', () => true).catch(() => {});
    },
  };
}

/** Resolves to the first result of `read` that is not undefined. */
function awaitEvent<Value>(
  socket: WebSocket,
  giveUp: AbortSignal,
  type: 'open' | 'message' | 'close',
  read: (event: Event) => Value | undefined,
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('its inspector has closed the connection'));
    if (socket.readyState === WebSocket.CLOSED || giveUp.aborted) fail();
    giveUp.addEventListener('abort', fail);
    for (const end of ['close', 'error']) socket.addEventListener(end, fail);
    setTimeout(() => reject(new Error('its inspector does not answer')), timeoutMs).unref();
    socket.addEventListener(type, (event) => {
      const value = read(event);
      if (value !== undefined) resolve(value);
    });
  });
}
