// Records each request to an HTTP/1 server as an activity, from its headers until its response is sent or its connection closes.

import { subscribe } from '../messages/httpNames.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../recorder.ts';
import { Connection, type Exchange, type OpenRequest } from './connection.ts';
import { FrameworkRoutes } from './frameworkRoutes.ts';
import { createRequestBudget } from './requestBudget.ts';
import { createNameLimit, normalizePath, pathOf } from './routeNames.ts';
import { traceIdOf } from './traceContext.ts';

/** A request over the budget is recorded after all if it takes longer than this, or fails. */
const slowNs = 100e6;
/** A request that took longer than this causes a closer look. */
const verySlowNs = 500e6;
/** Limits the checks of open requests to about 0.2% of the time. */
const intervalPerConnectionNs = 50_000;

export class Requests {
  readonly #recorder: Recorder;
  readonly #routes = new FrameworkRoutes();
  readonly #mayRecord = createRequestBudget((text) => this.#recorder.note(text));
  readonly #mayRecordLate = createRequestBudget(() =>
    this.#recorder.note('Some slow or failed requests are missing from the lanes of routes.'),
  );
  /** The route is known only at the end. Separate limits keep paths, which any client can invent, from using up the names for routes. */
  readonly #provisionalName = createNameLimit();
  readonly #pathName = createNameLimit();
  readonly #routeName = createNameLimit();

  readonly #onStart: (handle: object) => void;
  #nextCheckNs = 0;

  /** @param onStart - called for each request with the handle of its socket, after a reading of the clock. Cheaper than more subscribers */
  constructor(recorder: Recorder, onStart: (handle: object) => void) {
    this.#onStart = onStart;
    this.#recorder = recorder;
    subscribe('http.server.request.start', (message) => this.#start(message as unknown as Exchange));
    subscribe('http.server.response.finish', (message) => this.#finish(message as unknown as Exchange));
  }

  /** To be called when the handle of a socket is closed. */
  closing(handle: object): void {
    for (let open = Connection.close(handle); open !== undefined; open = open.next) this.#end(open, false);
  }

  /** To be called shortly after the program has run. Records and reports the requests that take long, because they may never end. */
  checkOpen(): void {
    const { clock } = this.#recorder;
    const { time } = clock;
    if (time < this.#nextCheckNs) return;
    this.#nextCheckNs = time + Connection.listedCount * intervalPerConnectionNs;
    clock.keepingReading(() =>
      Connection.forEachOldest((open, handle) => {
        // The socket was closed in a way that no patch has seen.
        if (open.exchange.socket._handle) this.#checkAge(open, time - open.startNs);
        else this.closing(handle);
      }),
    );
  }

  #checkAge(open: OpenRequest, ageNs: number): void {
    const recorder = this.#recorder;
    if (open.isExplained) return;
    if (open.end === undefined && ageNs > slowNs && this.#mayRecordLate(recorder.clock.time)) this.#recordLate(open);
    const { response } = open.exchange;
    if (dataProperty(response, '_header')) {
      // A stream of events or a download.
      if (open.end === undefined) return;
      const detail = `HTTP ${response.statusCode}`;
      recorder.begin(detail.length).activityDetail(open.activity, detail);
      open.isExplained = true;
    } else if (recorder.triggers.isOverdueRequest(ageNs)) {
      if (open.end === undefined) this.#recordLate(open);
      recorder.triggers.onOpenRequest(ageNs, this.#nameOf(open.exchange, pathOf(open.url)));
      open.isExplained = true;
    }
  }

  #recordLate(open: OpenRequest): void {
    open.end = this.#recorder.startActivity('request', this.#nameOf(open.exchange, pathOf(open.url)), open.startNs);
    open.activity = this.#recorder.lastActivity;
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
    Connection.append(handle, { exchange, url, startNs, end, activity: this.#recorder.lastActivity, isExplained: false, next: undefined });
  }

  #finish({ request, socket }: Exchange): void {
    const open = socket._handle && Connection.take(socket._handle, request);
    if (open) this.#end(open, true);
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
