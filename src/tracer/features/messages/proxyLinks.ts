// Links HTTP/1 requests and their responses through an untraced proxy, by the trace id and the parent id of their `traceparent`.

import type { IncomingMessage } from 'node:http';
import type { LinkRole } from '../../../model/kinds/linkKinds.ts';
import { subscribe } from '../../base/guard.ts';
import { onResponseEnd } from '../../sources/responseEnd.ts';
import { parentInHeader, parentInRawHeaders } from '../requests/traceContext.ts';
import type { HttpListener } from './httpNames.ts';
import type { Links } from './links.ts';
import type { Stream, Streams } from './streams.ts';

interface Exchange {
  readonly key: number;
  /** Part of the keys of the response, because a proxy can answer by itself, as with 504. 0 until there is one. */
  status: number;
}

const keyRange = 2 ** 52;
/** The last byte of a response has its own key, because its body can take many reads. */
const endOfResponse = 1000;

export class ProxyLinks implements HttpListener {
  readonly #links: Links;
  readonly #streamOf: Streams['of'];
  /** By the object of a request that has a `traceparent`. Created for the first one, which saves a lookup in other programs. */
  #exchanges: WeakMap<object, Exchange> | undefined;

  constructor(links: Links, streamOf: Streams['of']) {
    this.#links = links;
    this.#streamOf = streamOf;
  }

  requestSent(request: object, header: unknown, stream: Stream, offset: number): void {
    const exchange = typeof header === 'string' ? this.#add(request, parentInHeader(header)) : undefined;
    if (exchange !== undefined) this.#record(exchange, 'put', stream, offset);
  }

  /** To be called when the header has been parsed. */
  requestReceived(request: IncomingMessage): void {
    const exchange = this.#add(request, parentInRawHeaders(request.rawHeaders));
    const stream = exchange && this.#streamOfMessage(request);
    if (stream !== undefined) this.#record(exchange!, 'take', stream, stream.handle.bytesRead - 1);
  }

  responseSent(request: object, status: number, stream: Stream, offset: number): void {
    const exchange = this.#exchanges?.get(request);
    if (exchange === undefined) return;
    exchange.status = status;
    this.#record(exchange, 'put', stream, offset);
  }

  responseReceived(request: object, status: number, stream: Stream): void {
    const exchange = this.#exchanges?.get(request);
    if (exchange === undefined) return;
    exchange.status = status;
    this.#record(exchange, 'take', stream, stream.handle.bytesRead - 1);
  }

  responseEnded(request: object, stream: Stream): void {
    const exchange = this.#exchanges?.get(request);
    if (exchange === undefined) return;
    this.#exchanges!.delete(request);
    this.#record(exchange, 'take', stream, stream.handle.bytesRead - 1, endOfResponse);
  }

  #add(request: object, parent: string | undefined): Exchange | undefined {
    const key = parent === undefined ? 0 : this.#links.keyOf(parent);
    if (key === 0) return undefined;
    if (this.#exchanges === undefined) this.#followResponses();
    const exchange = { key, status: 0 };
    this.#exchanges ??= new WeakMap();
    this.#exchanges.set(request, exchange);
    return exchange;
  }

  /** Those of node:http. */
  #followResponses(): void {
    subscribe('messages', 'http.server.response.finish', ({ request }) => {
      const exchange = this.#exchanges?.get(request as object);
      const stream = exchange?.status ? this.#streamOfMessage(request as IncomingMessage) : undefined;
      if (stream !== undefined) this.#record(exchange!, 'put', stream, stream.handle.bytesWritten - 1, endOfResponse);
    });
    subscribe('messages', 'http.client.response.finish', ({ request, response }) => {
      const stream = this.#exchanges?.has(request as object) ? this.#streamOfMessage(response as IncomingMessage) : undefined;
      if (stream === undefined) return;
      this.responseReceived(request as object, (response as IncomingMessage).statusCode!, stream);
      onResponseEnd(request as object, response as IncomingMessage, () => this.responseEnded(request as object, stream));
    });
  }

  #streamOfMessage({ socket }: IncomingMessage): Stream | undefined {
    const handle = (socket as { readonly _handle?: object | null } | null)?._handle;
    return handle ? this.#streamOf(handle) : undefined;
  }

  #record({ key, status }: Exchange, role: LinkRole, stream: Stream, offset: number, part = 0): void {
    this.#links.record('proxy', role, stream.endpoint, offset, (key + status + part) % keyRange);
  }
}
