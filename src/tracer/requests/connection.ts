// Stores the open requests of a connection in private fields of its handle, which is faster than a `WeakMap`.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { ReturnsItsArgument } from '../promiseStamp.ts';
import type { ActivityResult } from '../recorder.ts';

/** The message of Node's diagnostics channels. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly socket: { readonly _handle?: object | null };
  readonly server: object;
}

export interface OpenRequest {
  readonly exchange: Exchange;
  /** As received: routers change `url`. */
  readonly url: string;
  readonly startNs: number;
  /** Undefined if the request was over the budget. */
  readonly end: ((result: ActivityResult) => void) | undefined;
  /** The request behind it on the same connection. */
  next: OpenRequest | undefined;
}

/** In the order of their responses. A linked list, because an array that becomes empty allocates again for each request. */
export class Connection extends ReturnsItsArgument {
  #first: OpenRequest | undefined;
  #last: OpenRequest | undefined;

  static append(handle: object, open: OpenRequest): void {
    const connection = #first in handle ? handle : new Connection(handle);
    if (connection.#last === undefined) connection.#first = open;
    else connection.#last.next = open;
    connection.#last = open;
  }

  /** Removes the oldest request. If `request` is given, only if it is that one. */
  static take(handle: object, request?: IncomingMessage): OpenRequest | undefined {
    if (!(#first in handle)) return undefined;
    const first = handle.#first;
    if (first === undefined || (request !== undefined && first.exchange.request !== request)) return undefined;
    handle.#first = first.next;
    if (first.next === undefined) handle.#last = undefined;
    return first;
  }
}
