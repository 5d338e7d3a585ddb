// The source of the events of HTTP/2: headers from Node's diagnostics channels, and the calls on the handles of sessions and streams.

import type { HttpMark } from '../../model/vocabulary.ts';
import { subscribe } from '../base/guard.ts';
import { getPrototypeOf } from '../base/intrinsics.ts';
import { type Observer, observe } from '../base/patch.ts';
import type { Feature } from './feature.ts';
import { topicOf } from './topics.ts';

const name = 'HTTP2';

export const http2Source: Feature = {
  name,
  level: 'watch',
  start({ resources }) {
    const onConsume: Observer = { before: (_session, args) => topicOf('http2Consuming').publish(args[0] as object) };
    resources.onInit(name, ['HTTP2SESSION'], (_asyncId, _type, session) => observe(name, getPrototypeOf(session), 'consume', onConsume));
    let isPatched = false;
    resources.onInit(name, ['HTTP2STREAM'], (asyncId, _type, handle) => {
      if (!isPatched) {
        observe(name, getPrototypeOf(handle), 'destroy', { before: (self) => topicOf('http2StreamDestroying').publish(self) });
        observe(name, getPrototypeOf(handle), 'trailers', { before: (self) => topicOf('http2TrailersSending').publish(self) });
      }
      isPatched = true;
      topicOf('http2StreamCreated').publish(handle, asyncId);
    });
    subscribe<{ readonly stream: { readonly pending: boolean } }>(name, 'http2.client.stream.created', ({ stream }) => {
      if (stream.pending) topicOf('http2RequestPutOff').publish(stream);
    });
    // The side that opens a stream sends the request. That is the server for a push, whose stream has an even id.
    publishHeaders('client.stream.start', 'requestSent', 'requestReceived');
    publishHeaders('server.stream.start', 'requestReceived', 'requestSent');
    publishHeaders('client.stream.finish', 'responseReceived');
    publishHeaders('server.stream.finish', 'responseSent');
  },
};

function publishHeaders(channel: string, mark: HttpMark, markOfPush: HttpMark = mark): void {
  subscribe<{ readonly stream: { readonly id?: number }; readonly headers: unknown }>(name, `http2.${channel}`, ({ stream, headers }) =>
    topicOf('http2Headers').publish(stream, headers, (stream.id ?? 1) % 2 === 0 ? markOfPush : mark),
  );
}
