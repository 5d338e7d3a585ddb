// Marks the requests and responses of HTTP/1 in the streams of their sockets. `HttpNames` finds those of node:http in its writes.

import type { Socket } from 'node:net';
import { type ResponseFacts, responseTo } from '../../../model/wire/responses.ts';
import type { HttpCall } from '../../resources/httpMessages.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { recordHttp, upgradeOf, withoutQuery } from './httpNames.ts';
import { proxyLinksOf } from './proxyLinks.ts';
import type { Stream } from './stream.ts';
import { streamsOf } from './streams.ts';
import { watchedHttpOf } from './watchedHttp.ts';

type ResponsePlace = Pick<Stream, 'endpoint' | 'responseStart'>;

export const httpMessages: Feature = { name: 'HTTP messages', level: 'watch', start: markMessages };

function markMessages(tracer: Tracer): Listening {
  const { recorder, resources } = tracer;
  const [streams, watched, proxies] = [streamsOf(tracer), watchedHttpOf(tracer), proxyLinksOf(tracer)];
  const ofUndici = new WeakMap<HttpCall, Stream>();
  const streamOf = (call: HttpCall): Stream | undefined =>
    call.client === 'undici' ? ofUndici.get(call) : streams.of(call.socket?._handle);
  const markResponse = ({ endpoint, responseStart }: ResponsePlace, response: ResponseFacts): void =>
    recordHttp(recorder, recorder.now(), endpoint, 'responseReceived', responseStart, response);
  /** The handshakes of WebSockets, by local address. Those that fail stay, so an entry must not refer to its call. */
  const upgrades = new Map<string, ResponsePlace & { readonly name: string }>();
  return {
    webSocketOpened(host, port) {
      const upgrade = upgrades.get(`${host}:${port}`)!;
      if (upgrades.delete(`${host}:${port}`)) markResponse(upgrade, responseTo(upgrade.name, 101, 'websocket'));
    },
    requestReceived(handle, { request }) {
      watched.onRequest(handle);
      if (resources.isEnabled || watched.isRecording) proxies.requestReceived(request, streams.of(handle));
    },
    responseSent: ({ request, socket }) => proxies.isUsed && proxies.responseFinished(request, streams.of(socket._handle)),
    callSent(call, header) {
      watched.onCallSent(call);
      const stream = call.client === 'undici' ? streams.of(call.socket?._handle) : undefined;
      if (stream === undefined || !streams.ensureIdentified(stream)) return;
      const socket = call.socket as Socket;
      ofUndici.set(call, stream);
      stream.responseStart = stream.read;
      recordHttp(recorder, recorder.now(), stream.endpoint, 'requestSent', socket.bytesWritten, nameOfCall(call));
      proxies.requestSent(call.request, header, stream, socket.bytesWritten);
      if (call.upgrade === 'websocket')
        upgrades.set(`${socket.localAddress}:${socket.localPort}`, {
          endpoint: stream.endpoint,
          responseStart: stream.read,
          name: nameOfCall(call),
        });
    },
    callResponded(call, rawHeaders) {
      watched.onResponse(call);
      const stream = streamOf(call);
      if (ofUndici.has(call))
        markResponse(stream!, responseTo(nameOfCall(call), call.status, call.status === 101 ? upgradeOf(rawHeaders) : ''));
      if (stream !== undefined) proxies.responseReceived(call.request, call.status, stream);
    },
    callEnded(call, error) {
      const stream = error === undefined ? streamOf(call) : undefined;
      if (stream !== undefined) proxies.responseEnded(call.request, stream);
    },
  };
}

export function nameOfCall({ method, path }: HttpCall): string {
  return `${method} ${withoutQuery(path)}`;
}
