// Records each request to an HTTP/1 server as an activity, from its headers until its response is sent or its connection closes.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { subscribe } from '../messages/httpNames.ts';
import type { ActivityResult, Recorder } from '../recorder.ts';
import { FrameworkRoutes } from './frameworkRoutes.ts';
import { createRequestBudget } from './requestBudget.ts';
import { createNameLimit, normalizePath, pathOf } from './routeNames.ts';
import { traceIdOf } from './traceContext.ts';

/** The message of Node's diagnostics channels. */
interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly socket: { readonly _handle?: object | null };
  readonly server: object;
}

interface OpenRequest {
  readonly exchange: Exchange;
  /** As received: routers change `url`. */
  readonly url: string;
  readonly startNs: number;
  /** Undefined if the request was over the budget. */
  readonly end: ((result: ActivityResult) => void) | undefined;
  /** The request behind it on the same connection. */
  next: OpenRequest | undefined;
}

/** Open requests in the order of their responses. A linked list, because an array that becomes empty allocates again for each request. */
interface Connection {
  first: OpenRequest | undefined;
  last: OpenRequest | undefined;
}

/** A request over the budget is recorded at its end if it took longer than this, or has failed. */
const slowNs = 100e6;
/** A request that took longer than this causes a closer look. */
const verySlowNs = 500e6;

export class Requests {
  readonly #recorder: Recorder;
  readonly #routes = new FrameworkRoutes();
  readonly #mayRecord = createRequestBudget((text) => this.#recorder.note(text));
  readonly #mayRecordLate = createRequestBudget(() =>
    this.#recorder.note('Some slow or failed requests are missing from the lanes of routes.'),
  );
  /** By the handle of the connection. */
  readonly #connections = new WeakMap<object, Connection>();
  /** The route is known only at the end. Separate limits keep paths, which any client can invent, from using up the names for routes. */
  readonly #provisionalName = createNameLimit();
  readonly #pathName = createNameLimit();
  readonly #routeName = createNameLimit();

  readonly #onStart: (handle: object) => void;

  /** @param onStart - called for each request with the handle of its socket, after a reading of the clock. Cheaper than more subscribers */
  constructor(recorder: Recorder, onStart: (handle: object) => void) {
    this.#onStart = onStart;
    this.#recorder = recorder;
    subscribe('http.server.request.start', (message) => this.#start(message as unknown as Exchange));
    subscribe('http.server.response.finish', (message) => this.#finish(message as unknown as Exchange));
  }

  /** To be called when the handle of a socket is closed. */
  closing(handle: object): void {
    const connection = this.#connections.get(handle);
    while (connection?.first !== undefined) this.#end(takeFirst(connection), false);
  }

  #start(exchange: Exchange): void {
    const { request, socket } = exchange;
    const handle = socket._handle;
    if (!handle) return;
    const url = request.url!;
    const startNs = this.#recorder.now();
    this.#onStart(handle);
    const end = this.#mayRecord(startNs)
      ? this.#recorder.startActivity('request', this.#provisionalName(request.method!, normalizePath(pathOf(url))))
      : undefined;
    const connection = this.#connections.get(handle);
    const open = { exchange, url, startNs, end, next: undefined };
    if (connection === undefined) this.#connections.set(handle, { first: open, last: open });
    else append(connection, open);
  }

  #finish({ request, socket }: Exchange): void {
    const handle = socket._handle;
    const connection = handle && this.#connections.get(handle);
    if (connection?.first?.exchange.request === request) this.#end(takeFirst(connection), true);
  }

  #end({ exchange, url, startNs, end }: OpenRequest, isSent: boolean): void {
    const recorder = this.#recorder;
    const status = exchange.response.statusCode;
    const endNs = recorder.now();
    const isTrigger = recorder.triggers.isSlowRequest(endNs - startNs);
    const isNotable = endNs - startNs > slowNs || status >= 500;
    if (status >= 500 || endNs - startNs > verySlowNs) recorder.lookCloser(status >= 500 ? 'error' : 'slow request');
    if (end === undefined && !isTrigger && !(isNotable && this.#mayRecordLate(endNs))) return;
    const name = this.#nameOf(exchange, pathOf(url));
    const finish = end ?? recorder.startActivity('request', name, startNs);
    const traceId = traceIdOf(exchange.request);
    if (isSent) finish({ name, outcome: status < 500 ? 'succeeded' : 'failed', detail: `HTTP ${status}`, traceId });
    else finish({ name, outcome: 'unfinished', traceId });
    if (isTrigger) recorder.triggers.onSlowRequest(endNs - startNs, name);
  }

  #nameOf({ request, response, server }: Exchange, path: string): string {
    const route = this.#routes.find(request, path, server) ?? (response.statusCode === 404 ? '(not found)' : undefined);
    return route === undefined ? this.#pathName(request.method!, normalizePath(path)) : this.#routeName(request.method!, route);
  }
}

function append(connection: Connection, open: OpenRequest): void {
  if (connection.last === undefined) connection.first = open;
  else connection.last.next = open;
  connection.last = open;
}

function takeFirst(connection: Connection): OpenRequest {
  const first = connection.first!;
  connection.first = first.next;
  if (first.next === undefined) connection.last = undefined;
  return first;
}
