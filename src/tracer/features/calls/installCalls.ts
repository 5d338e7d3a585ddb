// Follows the clients of node:http and undici, which implements `fetch`, through their diagnostics channels.

import type { IncomingMessage } from 'node:http';
import { subscribe } from '../../base/guard.ts';
import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { onResponseEnd } from '../../sources/responseEnd.ts';
import { CallQueues } from './callQueues.ts';
import { OutgoingCalls } from './outgoingCalls.ts';
import { followUndiciPools, queuedInAgent } from './queueSizes.ts';

/** The fields used of Node's ClientRequest. */
interface ClientRequest {
  readonly method: string;
  readonly host: string;
  readonly path: string;
  readonly agent?: object;
  readonly destroyed: boolean;
  readonly upgradeOrConnect: boolean;
  readonly res: IncomingMessage | null;
}

/** The fields used of undici's requests. */
interface UndiciRequest {
  readonly method: string;
  readonly origin: string | URL;
  readonly path: string;
  readonly upgrade: unknown;
  readonly contentLength: unknown;
}

/** Keeps the time for each check of open requests small. */
const intervalPerRequestNs = 50_000;

export const outgoingCalls: Feature = { name: 'outgoing calls', level: 'watch', start: installCalls };

function installCalls({ recorder }: Tracer): Listening {
  const calls = new OutgoingCalls(recorder);
  const queues = new CallQueues(recorder);
  const checkOpen = followHttp(recorder, calls, queues);
  followUndici(calls, queues);
  const check = (): void => {
    checkOpen();
    queues.recordChanges();
  };
  return { afterActivity: check, beforeEnd: check };
}

/** No channel reports an upgrade, or a connection that breaks during the body. The function finds these. */
function followHttp(recorder: Recorder, calls: OutgoingCalls, queues: CallQueues): () => void {
  const open = new Set<ClientRequest>();
  const end = (request: ClientRequest, error?: unknown): void => void (open.delete(request) && calls.end(request, error));
  subscribe('outgoing calls', 'http.client.request.created', (message) => {
    const request = message.request as ClientRequest;
    const host = hostOf(request);
    const startNs = calls.start(request, { method: request.method, host, path: request.path }, Number(headerOf(request, 'content-length')));
    open.add(request);
    const { agent } = request;
    if (agent && (dataProperty(agent, 'maxSockets') !== Infinity || dataProperty(agent, 'maxTotalSockets') !== Infinity))
      queues.add(agent, host, queuedInAgent);
    queues.onCall(host, startNs);
  });
  subscribe('outgoing calls', 'http.client.request.start', ({ request }) => calls.send(request as object));
  subscribe('outgoing calls', 'http.client.response.finish', (message) => {
    const request = message.request as ClientRequest;
    const response = message.response as IncomingMessage;
    calls.respond(request, response.statusCode!);
    onResponseEnd(request, response, () => end(request));
  });
  subscribe('outgoing calls', 'http.client.request.error', ({ request, error }) => end(request as ClientRequest, error));
  let nextCheckNs = 0;
  return () => {
    if (open.size === 0 || recorder.clock.time < nextCheckNs) return;
    nextCheckNs = recorder.clock.time + open.size * intervalPerRequestNs;
    open.forEach((request) => {
      if (request.upgradeOrConnect) calls.respond(request, request.res?.statusCode ?? 0);
      if (request.upgradeOrConnect || request.res?.complete === true) end(request);
      else if (request.destroyed) end(request, dataProperty(dataProperty(request.res, '_readableState'), 'errored') ?? null);
    });
  };
}

/** Only the header has the port. */
function hostOf(request: ClientRequest): string {
  const header = headerOf(request, 'host');
  return typeof header === 'string' && /^[\w.:[\]-]{1,100}$/.test(header) ? header : String(request.host);
}

function headerOf(request: ClientRequest, name: string): unknown {
  return dataProperty(dataProperty(getSymbolProperty(request, 'kOutHeaders'), name), '1');
}

function followUndici(calls: OutgoingCalls, queues: CallQueues): void {
  subscribe('outgoing calls', 'undici:request:create', (message) => {
    const request = message.request as UndiciRequest;
    // No channel reports the response to an upgrade.
    if (request.upgrade || request.method === 'CONNECT') return;
    const host = hostOfOrigin(request.origin);
    queues.onCall(host, calls.start(request, { method: request.method, host, path: request.path }, request.contentLength));
  });
  subscribe('outgoing calls', 'undici:client:sendHeaders', ({ request }) => calls.send(request as object));
  subscribe('outgoing calls', 'undici:request:headers', ({ request, response }) => {
    const { statusCode } = response as { readonly statusCode: number };
    if (statusCode >= 200) calls.respond(request as object, statusCode);
  });
  subscribe('outgoing calls', 'undici:request:trailers', ({ request }) => calls.end(request as object));
  subscribe('outgoing calls', 'undici:request:error', ({ request, error }) => calls.end(request as object, error ?? null));
  followUndiciPools((pool, host, read) => queues.add(pool, host, read));
}

/** Without a user and a password. */
function hostOfOrigin(origin: string | URL): string {
  return /^\w+:\/\/(?:[^/]*@)?([^/?#]*)/.exec(String(origin))?.[1] ?? '';
}
