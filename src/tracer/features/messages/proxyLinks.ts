// Links HTTP/1 requests and their responses through an untraced proxy, by the trace id and the parent id of their `traceparent`.

import type { IncomingMessage } from 'node:http';
import type { LinkRole } from '../../../model/kinds/linkKinds.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import { parentInHeader, parentInRawHeaders } from '../requests/traceContext.ts';
import type { Links } from './links.ts';
import { linksOf } from './links.ts';
import type { Stream } from './stream.ts';

interface Linked {
  readonly key: number;
  /** Part of the keys of the response, because a proxy can answer by itself, as with 504. 0 until there is one. */
  status: number;
}

const keyRange = 2 ** 52;
/** The last byte of a response has its own key, because its body can take many reads. */
const endOfResponse = 1000;

export const proxyLinksOf: (tracer: Tracer) => ProxyLinks = shared((tracer) => new ProxyLinks(linksOf(tracer)));

/** `request` is the object that stands for a request in node:http or undici, and `offset` that of the first byte of a message. */
export class ProxyLinks {
  readonly #links: Links;
  /** By the object of a request that has a `traceparent`. Created for the first one, which saves a lookup in other programs. */
  #exchanges: WeakMap<object, Linked> | undefined;

  constructor(links: Links) {
    this.#links = links;
  }

  requestSent(request: object, header: unknown, stream: Stream, offset: number): void {
    const exchange = typeof header === 'string' ? this.#add(request, parentInHeader(header)) : undefined;
    if (exchange !== undefined) this.#record(exchange, 'put', stream, offset);
  }

  /** To be called when the header has been parsed. */
  requestReceived(request: IncomingMessage, stream: Stream | undefined): void {
    const exchange = this.#add(request, parentInRawHeaders(request.rawHeaders));
    if (exchange && stream) this.#record(exchange, 'take', stream, stream.handle.bytesRead - 1);
  }

  responseSent(request: object, status: number, stream: Stream, offset: number): void {
    const exchange = this.#exchanges?.get(request);
    if (exchange === undefined) return;
    exchange.status = status;
    this.#record(exchange, 'put', stream, offset);
  }

  get isUsed(): boolean {
    return this.#exchanges !== undefined;
  }

  responseFinished(request: object, stream: Stream | undefined): void {
    const exchange = this.#exchanges?.get(request);
    if (exchange?.status && stream) this.#record(exchange, 'put', stream, stream.handle.bytesWritten - 1, endOfResponse);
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

  #add(request: object, parent: string | undefined): Linked | undefined {
    const key = parent === undefined ? 0 : this.#links.keyOf(parent);
    if (key === 0) return undefined;
    const exchange = { key, status: 0 };
    this.#exchanges ??= new WeakMap();
    this.#exchanges.set(request, exchange);
    return exchange;
  }

  #record({ key, status }: Linked, role: LinkRole, stream: Stream, offset: number, part = 0): void {
    this.#links.record('proxy', role, stream.endpoint, offset, (key + status + part) % keyRange);
  }
}
