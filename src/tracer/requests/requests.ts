// Records each request to an HTTP/1 server as an activity, from its headers until its response is sent or its connection closes.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { subscribe } from '../messages/httpNames.ts';
import type { ActivityResult, Recorder } from '../recorder.ts';
import { FrameworkRoutes } from './frameworkRoutes.ts';
import { createRequestBudget } from './requestBudget.ts';
import { createNameLimit, normalizePath, pathOf } from './routeNames.ts';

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
  readonly path: string;
  readonly normalized: string;
  end(result: ActivityResult): void;
}

export class Requests {
  readonly #recorder: Recorder;
  readonly #routes = new FrameworkRoutes();
  readonly #mayRecord = createRequestBudget((text) => this.#recorder.note(text));
  /** By the handle of the connection, in the order of their responses. */
  readonly #open = new WeakMap<object, OpenRequest[]>();
  /** The route is known only at the end. Separate limits keep paths, which any client can invent, from using up the names for routes. */
  readonly #provisionalName = createNameLimit();
  readonly #pathName = createNameLimit();
  readonly #routeName = createNameLimit();

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    subscribe('http.server.request.start', (message) => this.#start(message as unknown as Exchange));
    subscribe('http.server.response.finish', (message) => this.#finish(message as unknown as Exchange));
  }

  /** To be called when the handle of a socket is closed. */
  closing(handle: object): void {
    const queue = this.#open.get(handle);
    while (queue?.length) this.#end(queue.shift()!, false);
  }

  #start(exchange: Exchange): void {
    const { request, socket } = exchange;
    if (!socket._handle || !this.#mayRecord(this.#recorder.now())) return;
    const path = pathOf(request.url!);
    const normalized = normalizePath(path);
    const end = this.#recorder.startActivity('request', this.#provisionalName(request.method!, normalized));
    if (!this.#open.has(socket._handle)) this.#open.set(socket._handle, []);
    this.#open.get(socket._handle)!.push({ exchange, path, normalized, end });
  }

  #finish({ request, socket }: Exchange): void {
    const queue = socket._handle && this.#open.get(socket._handle);
    if (queue?.[0]?.exchange.request === request) this.#end(queue.shift()!, true);
  }

  #end({ exchange: { request, response, server }, path, normalized, end }: OpenRequest, isSent: boolean): void {
    const status = response.statusCode;
    const route = this.#routes.find(request, path, server) ?? (status === 404 ? '(not found)' : undefined);
    const name = route === undefined ? this.#pathName(request.method!, normalized) : this.#routeName(request.method!, route);
    if (isSent) end({ name, outcome: status < 500 ? 'succeeded' : 'failed', detail: `HTTP ${status}` });
    else end({ name, outcome: 'unfinished' });
  }
}
