// An HTTP request and its response, as a server and as a client see them.

import type { IncomingMessage, ServerResponse } from 'node:http';

/** What the servers of HTTP/1 and HTTP/2 have in common. */
export interface ServedExchange {
  readonly request: Pick<IncomingMessage, 'method' | 'url' | 'rawHeaders'> & { readonly socket?: object };
  readonly response: { readonly statusCode: number };
  readonly socket: { readonly _handle?: object | null };
  readonly server: object;
}

/** The message of the diagnostics channels of `node:http`. */
export interface Exchange extends ServedExchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

export interface HttpCall {
  readonly client: 'node:http' | 'node:http2' | 'undici';
  /** The object that stands for the call in its client. */
  readonly request: object;
  readonly method: string;
  /** It has the port, unless that is the default. */
  readonly host: string;
  /** It has the query string. */
  readonly path: string;
  readonly bodyLength: unknown;
  /** The protocol that undici is to change to. Neither the response nor the end of such a call is reported. */
  readonly upgrade: unknown;
  /** The `http.Agent` of the call, if that limits its connections. */
  readonly limitedAgent: object | undefined;
  /** The connection on which the current event has just happened, if any. */
  socket: { readonly _handle?: object | null; readonly bytesWritten: number } | null | undefined;
  /** It is 0 until there is a response. */
  status: number;
}
