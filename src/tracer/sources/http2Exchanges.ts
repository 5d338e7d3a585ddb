// The source of the requests to servers of HTTP/2, and of the calls of its clients. It only reads Node's diagnostics channels.

import { subscribe } from '../base/guard.ts';
import { SafeWeakMap } from '../base/intrinsics.ts';
import { dataProperty, getSymbolProperty } from '../base/properties.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { HttpCall } from '../resources/httpMessages.ts';
import { describedPeers, type Http2Stream, StreamExchange, textOf } from '../resources/streamExchange.ts';
import type { Feature, Listening } from './feature.ts';
import { topicOf } from './topics.ts';

const name = 'HTTP2 requests';

export const http2ExchangeSource: Feature = {
  name,
  level: 'watch',
  start({ recorder }) {
    followServers(recorder);
    return followClients();
  },
};

function on(channel: string, listener: (stream: Http2Stream, headers: unknown) => unknown): void {
  subscribe<{ stream: Http2Stream; headers: unknown }>(name, `http2.${channel}`, ({ stream, headers }) => listener(stream, headers));
}

/** A push has an even id, and a tunnel lasts as long as its connection. */
function isExchange({ id = 1 }: Http2Stream, headers: unknown): boolean {
  return id % 2 === 1 && textOf(headers, ':method') !== 'CONNECT';
}

function followServers(recorder: Recorder): void {
  const exchanges = new SafeWeakMap<object, StreamExchange>();
  on('server.stream.start', (stream, headers) => {
    const session = stream.session!;
    const server = (getSymbolProperty(session, 'server') as object | undefined) ?? session;
    if (describedPeers.has(server) || !isExchange(stream, headers)) return;
    const exchange = new StreamExchange(stream, server, headers);
    exchanges.set(stream, exchange);
    topicOf('streamRequestReceived').publish(exchange, recorder.now());
  });
  on('server.stream.finish', (stream) => {
    const exchange = exchanges.get(stream);
    if (exchange === undefined) return;
    exchange.readResponse();
    topicOf('streamResponding').publish(exchange);
  });
  on('server.stream.close', (stream) => {
    const exchange = exchanges.get(stream);
    if (exchange === undefined) return;
    // No channel reports the response of `respondWithFile`.
    exchange.readResponse();
    topicOf('streamClosed').publish(exchange);
  });
}

function followClients(): Listening {
  const calls = new SafeWeakMap<object, HttpCall>();
  /** By socket of undici, which reports its calls itself: the call whose stream it opens next, or null. */
  const ofUndici = new SafeWeakMap<object, HttpCall | null>();
  const takeUndiciCall = (stream: Http2Stream): HttpCall | undefined => {
    const call = ofUndici.get(socketOf(stream)) ?? undefined;
    if (call !== undefined) ofUndici.set(socketOf(stream), null);
    return call;
  };
  on('client.stream.created', (stream, headers) => {
    if (describedPeers.has(stream.session!) || ofUndici.has(socketOf(stream)) || !isExchange(stream, headers)) return;
    const call = describeCall(stream, headers);
    calls.set(stream, call);
    topicOf('callCreated').publish(call);
    // In a session that is connected, Node.js reports the start of a stream before its creation.
    if (!stream.pending) publishStart(call);
  });
  on('client.stream.start', (stream, headers) => {
    const call = isExchange(stream, headers) ? (calls.get(stream) ?? takeUndiciCall(stream)) : undefined;
    if (call !== undefined) publishStart(call);
  });
  on('client.stream.finish', (stream, headers) => {
    const call = calls.get(stream);
    if (call === undefined) return;
    call.status = Number(dataProperty(headers, ':status'));
    topicOf('callResponded').publish(call);
  });
  on('client.stream.close', (stream) => {
    const call = calls.get(stream);
    if (call === undefined) return;
    const isComplete = call.status !== 0 && stream.rstCode === 0;
    const error = dataProperty(dataProperty(stream, '_readableState'), 'errored');
    topicOf('callEnded').publish(call, isComplete ? undefined : (dataProperty(error, 'cause') ?? error ?? null));
  });
  return {
    callSent(call) {
      const { client, socket } = call;
      // Only a connection of HTTP/1 has a parser.
      if (client === 'undici' && socket && !getSymbolProperty(socket, 'parser')) ofUndici.set(socket, call);
    },
  };
}

function socketOf({ session }: Http2Stream): object {
  return getSymbolProperty(session!, 'socket') as object;
}

function publishStart(call: HttpCall): void {
  if (call.client === 'node:http2') topicOf('callSent').publish(call, undefined);
  topicOf('callOnStream').publish(call);
}

function describeCall(request: Http2Stream, headers: unknown): HttpCall {
  const authority = textOf(headers, ':authority') || textOf(headers, 'host');
  return {
    client: 'node:http2',
    request,
    method: textOf(headers, ':method') || 'GET',
    host: /^[\w.:[\]-]{1,100}$/.test(authority) ? authority : '',
    path: textOf(headers, ':path') || '/',
    bodyLength: Number(dataProperty(headers, 'content-length')),
    upgrade: undefined,
    limitedAgent: undefined,
    socket: undefined,
    status: 0,
  };
}
