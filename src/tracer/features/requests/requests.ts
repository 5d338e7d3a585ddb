// Records each request to an HTTP server as an activity, from its headers until its response is sent or its connection or stream closes.

import { statusOf } from '../../../model/wire/responses.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { Activity, ActivityResult } from '../../recording/activity.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { ServedExchange } from '../../resources/httpMessages.ts';
import type { StreamExchange } from '../../resources/streamExchange.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { claim } from '../../tasks/currentActivity.ts';
import { ChunkTimes } from './chunkTimes.ts';
import { Connection, type OpenRequest } from './connection.ts';
import { createNameLimit, FrameworkRoutes, normalizePath, urlPathOf } from './frameworkRoutes.ts';
import { OmittedActivities } from './requestBudget.ts';
import { isMarkedFailed, isNotable, ServedActivities } from './servedActivities.ts';
import { traceIdOf } from './traceContext.ts';
import { recordTrials } from './trials.ts';

const notes = {
  sampled: 'Under load, the lanes of routes show only slow or failed requests, and samples of the others.',
  missing: 'Some slow or failed requests are missing from the lanes of routes.',
};
/** Limits the checks of open requests to about 0.2% of the time. */
const intervalPerConnectionNs = 50_000;

export const serverRequests: Feature = {
  name: 'requests',
  level: 'watch',
  start(tracer) {
    const requests = new Requests(tracer);
    recordTrials(tracer);
    return {
      requestReceived: (handle, exchange, timeNs) => requests.start(handle, exchange, timeNs),
      responseSent: (exchange) => requests.finish(exchange),
      streamRequestReceived: (exchange, timeNs) => requests.startStream(exchange, timeNs),
      streamClosed: (exchange) => requests.closeStream(exchange),
      responding(message, method, data) {
        if (method === 'write') requests.write(message);
        if (method === 'end' && data && typeof data !== 'function') requests.writeLast(message);
      },
      afterActivity: () => requests.checkOpen(),
      handleClosing: (handle) => requests.closing(handle),
      beforeEnd: () => requests.end(),
    };
  },
};

class Requests {
  readonly #recorder: Recorder;
  readonly #tracer: Tracer;
  readonly #routes = new FrameworkRoutes();
  readonly #served: ServedActivities;
  /** The route is known only at the end. Separate limits keep paths, which any client can invent, from using up the names for routes. */
  readonly #provisionalName = createNameLimit();
  readonly #pathName = createNameLimit();
  readonly #routeName = createNameLimit();

  /** By response. Only at level `full`. */
  readonly #chunks = new SafeWeakMap<object, ChunkTimes>();
  #nextCheckNs = 0;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
    this.#recorder = tracer.recorder;
    const omitted = new OmittedActivities(tracer.recorder, (counts) => tracer.recorder.observe('omittedRequests', 0, counts, true));
    this.#served = new ServedActivities(tracer.recorder, omitted, notes);
  }

  /** To be called before the last record of the thread. */
  end(): void {
    this.#served.omitted.record();
    // On a busy machine, no check may have run since they arrived.
    Connection.forEachOldest((open) => this.#recordIfSlow(open, this.#recorder.clock.time - open.startNs));
    Connection.forEachOldest((open) => this.#recordChunks(open));
  }

  write(response: object): void {
    const nowNs = this.#recorder.now();
    const chunks = this.#chunks.get(response);
    if (chunks === undefined) this.#chunks.set(response, new ChunkTimes(nowNs));
    else chunks.add(nowNs);
  }

  writeLast(response: object): void {
    this.#chunks.get(response)?.add(this.#recorder.now());
  }

  #recordChunks({ activity, exchange: { response } }: OpenRequest): void {
    if (activity === undefined || !this.#recorder.hasFullDetail) return;
    this.#chunks.get(response)?.record(this.#recorder, activity.id);
    this.#chunks.delete(response);
  }

  /** To be called when the handle of a socket or a server is closed. */
  closing(handle: object): void {
    for (let open = Connection.close(handle); open !== undefined; open = open.next) this.#end(open, isWritten(open, handle));
    if (dataProperty(handle, 'onconnection') === undefined) return;
    Connection.forEachOldest(({ exchange, activity, startNs }) => {
      if (activity === undefined || exchange.server !== ownerOf(handle)) return;
      const response = this.#tracer.registry.of(exchange.response);
      const writeSource = this.#tracer.stacks.siteOf(response?.written?.[0]);
      this.#recorder.observe('serverClosing', response?.handler ?? 0, { requestNs: startNs, writeSource });
    });
  }

  /**
   * To be called shortly after the program has run. Records and reports the requests that take long, because they may never end.
   * @returns whether to call it again even if the program is idle
   */
  checkOpen(): boolean {
    this.#served.omitted.record();
    if (Connection.listedCount === 0) return false;
    const { clock } = this.#recorder;
    return clock.keepingReading(() => this.#checkAll(clock.read()));
  }

  /** @returns whether a request may still need to be recorded or reported */
  #checkAll(nowNs: number): boolean {
    if (nowNs < this.#nextCheckNs) return true;
    this.#nextCheckNs = nowNs + Connection.listedCount * intervalPerConnectionNs;
    const { savesSlowRequests } = this.#recorder.triggers;
    let isAnyWaiting = false;
    Connection.forEachOldest((open, handle) => {
      // The socket was closed in a way that no patch has seen.
      if (!open.exchange.socket._handle) return this.closing(handle);
      if (!open.isExplained) this.#checkAge(open, nowNs - open.startNs);
      isAnyWaiting ||= open.activity === undefined || (savesSlowRequests && !open.isExplained);
    });
    return isAnyWaiting;
  }

  #checkAge(open: OpenRequest, ageNs: number): void {
    const recorder = this.#recorder;
    this.#recordIfSlow(open, ageNs);
    const { response } = open.exchange;
    if (dataProperty(response, '_header')) {
      // A stream of events or a download.
      if (open.activity === undefined) return;
      recorder.begin().activityStatus(open.activity.id, statusOf(response.statusCode));
      open.isExplained = true;
    } else if (recorder.triggers.isOverdueRequest(ageNs)) {
      open.activity ??= this.#startLate(open);
      recorder.triggers.onOpenRequest(ageNs, this.#nameOf(open));
      open.isExplained = true;
    }
  }

  #recordIfSlow(open: OpenRequest, ageNs: number): void {
    if (open.activity === undefined && this.#served.keepsWhileOpen(ageNs)) open.activity = this.#startLate(open);
  }

  #startLate(open: OpenRequest, name: string = this.#nameOf(open)): Activity {
    return this.#recorder.startActivity('request', name, open.startNs, open.id);
  }

  /** @returns the id of its activity */
  start(handle: object, exchange: ServedExchange, startNs: number): number {
    const { request } = exchange;
    const recorder = this.#recorder;
    const activity = this.#served.keepsAtStart(startNs) ? this.#startNow(request) : undefined;
    const id = activity?.id ?? ++recorder.lastActivity;
    claim(recorder, id, activity !== undefined);
    Connection.append(handle, { id, exchange, url: request.url!, startNs, activity, isExplained: false, next: undefined });
    return id;
  }

  /** The callback of a session serves all its streams. It works for this one only until it has queued the tick that calls the handler. */
  startStream(exchange: StreamExchange, startNs: number): void {
    const activity = this.start(exchange.stream, exchange, startNs);
    const { recorder, resources } = this.#tracer;
    if (recorder.hasFullDetail) resources.watchOwnTicks(() => recorder.observe('handlerReturned', 0, { activity }, true));
  }

  closeStream(exchange: StreamExchange): void {
    const open = Connection.close(exchange.stream);
    if (open !== undefined) this.#end(open, exchange.isSent);
  }

  #startNow({ method, url }: ServedExchange['request']): Activity {
    return this.#recorder.startActivity('request', this.#provisionalName(method!, normalizePath(urlPathOf(url!))));
  }

  finish({ request, socket }: ServedExchange): void {
    const open = socket._handle && Connection.take(socket._handle, request);
    if (open) this.#end(open, true);
  }

  #end(open: OpenRequest, isSent: boolean): void {
    const recorder = this.#recorder;
    const hasFailed = open.exchange.response.statusCode >= 500 || isMarkedFailed(open.id);
    const durationNs = recorder.now() - open.startNs;
    const isKept = this.#served.keepsAtEnd(durationNs, hasFailed, open.activity !== undefined);
    if (!isKept && isSent) this.#served.omitted.add(hasFailed);
    if (!isKept) return;
    this.#recordChunks(open);
    const name = this.#nameOf(open);
    const handler = this.#tracer.registry.of(open.exchange.response)?.handler ?? 0;
    recorder.endActivity(open.activity ?? this.#startLate(open, name), resultOf(open.exchange, name, isSent, handler));
    if (isNotable(durationNs, hasFailed)) this.#recordPath(open);
    this.#served.reportEnd(durationNs, name);
  }

  #recordPath({ exchange: { request }, url, startNs }: OpenRequest): void {
    this.#recorder.observe('requestPath', 0, { requestNs: startNs, route: `${request.method} ${urlPathOf(url)}` }, true);
  }

  #nameOf({ exchange: { request, response, server }, url }: OpenRequest): string {
    const path = urlPathOf(url);
    const route = this.#routes.find(request, path, server) ?? (response.statusCode === 404 ? '(not found)' : undefined);
    return route === undefined ? this.#pathName(request.method!, normalizePath(path)) : this.#routeName(request.method!, route);
  }
}

/**
 * Whether the system has the whole response. `server.close()` right after `end()` closes the socket before the event `finish`.
 * A pipelined response keeps its output until its turn.
 */
function isWritten({ exchange: { response } }: OpenRequest, handle: { readonly writeQueueSize?: number }): boolean {
  return dataProperty(response, 'finished') === true && dataProperty(response, 'outputSize') === 0 && handle.writeQueueSize === 0;
}

function resultOf({ request, response: { statusCode } }: ServedExchange, name: string, isSent: boolean, site: number): ActivityResult {
  const traceId = traceIdOf(request);
  if (!isSent) return { name, outcome: 'unfinished', site, traceId };
  return { name, outcome: statusCode < 500 ? 'succeeded' : 'failed', status: statusOf(statusCode), site, traceId };
}
