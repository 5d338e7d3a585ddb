// The source of the events of two HTTP clients: node:http, and undici, which implements `fetch`.

import type { IncomingMessage } from 'node:http';
import { subscribe } from '../base/guard.ts';
import { SafeWeakMap } from '../base/intrinsics.ts';
import { dataProperty, getSymbolProperty } from '../base/properties.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { HttpCall } from '../resources/httpMessages.ts';
import type { Feature } from './feature.ts';
import { onResponseEnd } from './responseEnd.ts';
import { topicOf } from './topics.ts';

const name = 'HTTP clients';

/** The fields used of Node's ClientRequest. */
interface ClientRequest {
  readonly method: string;
  readonly host: string;
  readonly path: string;
  readonly socket: HttpCall['socket'];
  readonly agent?: object;
  readonly destroyed: boolean;
  readonly upgradeOrConnect: boolean;
  readonly res: IncomingMessage | null;
}

/** The fields used of undici's requests. */
interface UndiciRequest {
  readonly method: string;
  readonly origin: string | URL;
  readonly path: string;
  readonly upgrade: unknown;
  readonly contentLength: unknown;
}

/** Keeps the time for each check of open requests small. */
const intervalPerRequestNs = 50_000;

export const httpClientSource: Feature = {
  name,
  level: 'watch',
  start({ recorder }) {
    const checkOpen = followNodeClients(recorder);
    followUndici();
    return { afterActivity: checkOpen, beforeEnd: checkOpen };
  },
};

function respond(call: HttpCall, status = 0, rawHeaders: readonly unknown[] = []): void {
  call.status = status;
  topicOf('callResponded').publish(call, rawHeaders);
}

/** No channel reports an upgrade, or a connection that breaks during the body. The returned function finds these. */
function followNodeClients({ clock }: Recorder): () => void {
  const open = new Map<ClientRequest, HttpCall>();
  const end = (call: HttpCall, error?: unknown): unknown =>
    open.delete(call.request as ClientRequest) && topicOf('callEnded').publish(call, error);
  const on = (channel: string, listener: (call: HttpCall, response: IncomingMessage, error: unknown) => unknown): void =>
    subscribe<{ request: ClientRequest; response: IncomingMessage; error: unknown }>(name, channel, ({ request, response, error }) => {
      const call = open.get(request) ?? describeNodeCall(request);
      call.socket = request.socket;
      listener(call, response, error);
    });
  on('http.client.request.created', (call) => open.set(call.request as ClientRequest, call) && topicOf('callCreated').publish(call));
  on('http.client.request.start', (call) => topicOf('callSent').publish(call, undefined));
  on('http.client.request.error', (call, _response, error) => end(call, error));
  on('http.client.response.finish', (call, response) => {
    respond(call, response.statusCode, response.rawHeaders);
    onResponseEnd(call.request, response, () => end(call));
  });
  let nextCheckNs = 0;
  return () => {
    if (open.size === 0 || clock.time < nextCheckNs) return;
    nextCheckNs = clock.time + open.size * intervalPerRequestNs;
    open.forEach((call, { upgradeOrConnect, res, destroyed }) => {
      const isComplete = upgradeOrConnect || res?.complete === true;
      if (!isComplete && !destroyed) return;
      call.socket = undefined;
      if (upgradeOrConnect) respond(call, res?.statusCode);
      end(call, isComplete ? undefined : (dataProperty(dataProperty(res, '_readableState'), 'errored') ?? null));
    });
  };
}

function describeNodeCall(request: ClientRequest): HttpCall {
  const { method, path, agent, socket } = request;
  const headers = getSymbolProperty(request, 'kOutHeaders');
  // Only the header has the port.
  const header = dataProperty(dataProperty(headers, 'host'), '1');
  const host = typeof header === 'string' && /^[\w.:[\]-]{1,100}$/.test(header) ? header : String(request.host);
  const bodyLength = Number(dataProperty(dataProperty(headers, 'content-length'), '1'));
  const isLimited = dataProperty(agent, 'maxSockets') !== Infinity || dataProperty(agent, 'maxTotalSockets') !== Infinity;
  const limitedAgent = isLimited ? agent : undefined;
  return { client: 'node:http', request, method, host, path, bodyLength, upgrade: undefined, limitedAgent, socket, status: 0 };
}

function followUndici(): void {
  const calls = new SafeWeakMap<object, HttpCall>();
  const on = (channel: string, listener: (call: HttpCall, message: Readonly<Record<string, unknown>>) => unknown): void =>
    subscribe(name, channel, (message) => {
      const request = message.request as UndiciRequest;
      if (!calls.has(request)) calls.set(request, describeUndiciCall(request));
      listener(calls.get(request)!, message);
    });
  subscribe(name, 'undici:client:beforeConnect', () => topicOf('undiciConnecting').publish());
  subscribe(name, 'undici:client:connected', ({ socket, connectParams }) =>
    topicOf('undiciConnected').publish(socket as object, String(dataProperty(connectParams, 'host'))),
  );
  subscribe(name, 'undici:websocket:open', ({ address }) =>
    topicOf('webSocketOpened').publish(dataProperty(address, 'address'), dataProperty(address, 'port')),
  );
  on('undici:request:create', (call) => topicOf('callCreated').publish(call));
  on('undici:client:sendHeaders', (call, { socket, headers }) => {
    call.socket = socket as HttpCall['socket'];
    topicOf('callSent').publish(call, headers);
  });
  on('undici:request:headers', (call, { response }) => {
    const { statusCode, headers } = response as { readonly statusCode: number; readonly headers?: readonly unknown[] };
    respond(call, statusCode, headers);
  });
  on('undici:request:bodyChunkReceived', (call) => topicOf('callChunk').publish(call));
  on('undici:request:trailers', (call) => topicOf('callEnded').publish(call));
  on('undici:request:error', (call, { error }) => topicOf('callEnded').publish(call, error ?? null));
}

function describeUndiciCall(request: UndiciRequest): HttpCall {
  const { method, path, origin, contentLength: bodyLength } = request;
  // This leaves out a user and a password.
  const host = /^\w+:\/\/(?:[^/]*@)?([^/?#]*)/.exec(String(origin))?.[1] ?? '';
  const upgrade = request.upgrade || method === 'CONNECT';
  return { client: 'undici', request, method, host, path, bodyLength, upgrade, limitedAgent: undefined, socket: undefined, status: 0 };
}
