// Stores the open requests of a connection in private fields of its handle, which is faster than a `WeakMap`.
// A stream of HTTP/2 counts as a connection with one request.

import { isProxy } from '../../base/intrinsics.ts';
import { ReturnsItsArgument } from '../../base/promiseStamp.ts';
import { dataProperty, getSymbolProperty, isObject } from '../../base/properties.ts';
import type { Activity } from '../../recording/activity.ts';
import type { ServedExchange } from '../../resources/httpMessages.ts';

export interface OpenRequest {
  /** Of its activity. Its calls are recorded with it, also while it has no record itself. */
  readonly id: number;
  readonly exchange: ServedExchange;
  /** As received: routers change `url`. */
  readonly url: string;
  readonly startNs: number;
  /** Undefined while the request has no record, because it was over the budget. */
  activity: Activity | undefined;
  /** Whether it needs no more checks: it was a trigger, or the start of its response is recorded. */
  isExplained: boolean;
  /** The request behind it on the same connection. */
  next: OpenRequest | undefined;
}

/** In the order of their responses. A linked list, because an array that becomes empty allocates again for each request. */
export class Connection extends ReturnsItsArgument {
  #first: OpenRequest | undefined;
  /** Only set for pipelined requests, because each reference from a handle to a new object is work for the garbage collector. */
  #last: OpenRequest | undefined;
  #isListed = false;

  /** The connections that had an open request since the last call of {@link forEachOldest}. */
  static readonly #listed = new Set<Connection>();

  static get listedCount(): number {
    return Connection.#listed.size;
  }

  static append(handle: object, open: OpenRequest): void {
    const connection = #first in handle ? handle : new Connection(handle);
    if (connection.#first === undefined) connection.#first = open;
    else {
      (connection.#last ?? connection.#first).next = open;
      connection.#last = open;
    }
    if (connection.#isListed) return;
    connection.#isListed = true;
    Connection.#listed.add(connection);
  }

  /** Removes the oldest request, if it is `request`. */
  static take(handle: object, request: object): OpenRequest | undefined {
    if (!(#first in handle)) return undefined;
    const first = handle.#first;
    if (first?.exchange.request !== request) return undefined;
    handle.#first = first.next;
    if (first.next === undefined) handle.#last = undefined;
    return first;
  }

  /** When the request of a response arrived; 0 unless it is the oldest one of its connection. */
  static arrivalOf(response: object): number {
    return Connection.requestOf(response)?.startNs ?? 0;
  }

  /** Undefined unless it is the oldest request of its connection. */
  static requestOf(response: unknown): OpenRequest | undefined {
    const socket = dataProperty(dataProperty(response, 'req'), 'socket');
    const handle = typeof socket === 'object' && socket !== null ? getSymbolProperty(socket, 'kHandle') : null;
    const first = typeof handle === 'object' && handle !== null && #first in handle ? handle.#first : undefined;
    return first !== undefined && first.exchange.response === response ? first : Connection.#onStreamOf(response);
  }

  /** `subject`: a stream of HTTP/2, or its response in the compatibility API. */
  static #onStreamOf(subject: unknown): OpenRequest | undefined {
    if (!isObject(subject) || isProxy(subject)) return undefined;
    const stream = getSymbolProperty(subject, 'stream') ?? subject;
    return isObject(stream) && #first in stream ? stream.#first : undefined;
  }

  /** Removes all requests. @returns the oldest one */
  static close(handle: object): OpenRequest | undefined {
    if (!(#first in handle)) return undefined;
    const first = handle.#first;
    handle.#first = handle.#last = undefined;
    Connection.#unlist(handle);
    return first;
  }

  /** Calls `visit` with the oldest request of each connection of the thread. O(listed connections). */
  static forEachOldest(visit: (open: OpenRequest, handle: object) => void): void {
    Connection.#listed.forEach((connection) => {
      if (connection.#first === undefined) Connection.#unlist(connection);
      else visit(connection.#first, connection);
    });
  }

  static #unlist(connection: Connection): void {
    connection.#isListed = false;
    Connection.#listed.delete(connection);
  }
}
