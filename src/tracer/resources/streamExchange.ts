// A request to a server of HTTP/2 and its response, in the same shape for the core API and for the compatibility API.

import { SafeWeakSet } from '../base/intrinsics.ts';
import { dataProperty, getSymbolProperty } from '../base/properties.ts';
import type { ServedExchange } from './httpMessages.ts';

/** The fields used of Node's Http2Stream. */
export interface Http2Stream {
  readonly id?: number;
  readonly session?: object;
  readonly pending: boolean;
  readonly aborted: boolean;
  readonly rstCode?: number;
  readonly sentHeaders?: unknown;
  readonly writableFinished: boolean;
}

/** The servers and sessions of a library whose description records each stream as a call. Their streams are no requests. */
export const describedPeers: WeakSet<object> = new SafeWeakSet();

export class StreamExchange implements ServedExchange {
  readonly stream: Http2Stream;
  readonly server: object;
  /** A stream is like a connection with one request. */
  readonly socket: { readonly _handle: object };
  readonly response = { statusCode: 200, _header: false };
  readonly #head: ServedExchange['request'];

  constructor(stream: Http2Stream, server: object, headers: unknown) {
    this.stream = stream;
    this.server = server;
    this.socket = { _handle: stream };
    this.#head = {
      method: textOf(headers, ':method'),
      url: textOf(headers, ':path'),
      rawHeaders: ['traceparent', textOf(headers, 'traceparent')],
    };
  }

  /** The request of the compatibility API, if there is one, because a router leaves its route there. */
  get request(): ServedExchange['request'] {
    return (dataProperty(this.handedOut, 'req') as ServedExchange['request'] | undefined) ?? this.#head;
  }

  /** The object on which the program responds. */
  get handedOut(): object {
    return getSymbolProperty(this.stream, 'response') ?? this.stream;
  }

  /** Whether the whole response was sent. To be read when the stream closes. */
  get isSent(): boolean {
    const { aborted, rstCode, writableFinished } = this.stream;
    return this.response._header && !aborted && (rstCode === 0 || writableFinished);
  }

  readResponse(): void {
    const { sentHeaders } = this.stream;
    if (sentHeaders === undefined) return;
    this.response.statusCode = Number(dataProperty(sentHeaders, ':status') ?? 200);
    this.response._header = true;
  }
}

export function textOf(headers: unknown, name: string): string {
  const value = dataProperty(headers, name);
  return typeof value === 'string' ? value : '';
}
