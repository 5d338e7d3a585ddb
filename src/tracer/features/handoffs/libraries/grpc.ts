// Describes gRPC. The id of a call is its stream of HTTP/2, or its `traceparent`, which also passes a proxy.

import type { Http2Stream } from 'node:http2';
import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty, getSymbolProperty } from '../../../base/properties.ts';
import { describedPeers } from '../../../resources/streamExchange.ts';
import { isServerError, statusNameOf } from '../grpcStatuses.ts';
import type { Handling } from '../handling.ts';
import type { Id } from '../items.ts';
import type { Library } from '../library.ts';
import { traceparentOf } from '../payloads.ts';
import type { Sent } from '../sent.ts';

interface Metadata {
  readonly internalRepr: ReadonlyMap<string, readonly unknown[]>;
}

/** The interceptors of the user come before the one that has the stream. */
interface ServerCall {
  readonly nextCall?: ServerCall;
  readonly stream: Http2Stream;
  readonly handler: { readonly type: string };
  readonly deadline: number;
}

const resolvingCall = /\/build\/src\/resolving-call\.js$/;
const server = /\/build\/src\/server\.js$/;
const serverCall = /\/build\/src\/server-interceptors\.js$/;
/** By each layer of a client's call. */
const sends = new SafeWeakMap<object, Sent | undefined>();

export const grpc: Library = {
  name: 'gRPC',
  kind: 'rpc',
  hasOwnMessages: true,
  packages: { '@grpc/grpc-js': ['1.10', '2'] },
  points: [
    {
      file: resolvingCall,
      inside: /start/,
      values: 'this, this.method, metadata',
      start(handoffs, [call, path, metadata]: [object, string, Metadata]) {
        sends.set(call, handoffs.send({ channel: nameOf(path), id: parentOf(metadata), awaitsId: true }));
      },
    },
    {
      file: /\/build\/src\/(?:resolving|retrying)-call\.js$/,
      call: /this\.channel\.create(?:Retrying|LoadBalancing|Inner)Call/,
      values: 'this',
      start: (_, [call]: [object]) => ({ fulfilled: (child: object) => sends.set(child, sends.get(call)) }),
    },
    {
      // The calls that have waited for the connection all get here from the callback of the first one.
      file: /\/build\/src\/load-balancing-call\.js$/,
      call: /.*\.createCall/,
      values: 'this',
      start(_, [call]: [object]) {
        const sent = sends.get(call);
        sent?.resume();
        return {
          fulfilled: ({ http2Stream }: { http2Stream?: Http2Stream }) => sent?.identify(idOf(http2Stream, 'localPort', 'remotePort')),
        };
      },
    },
    {
      file: resolvingCall,
      inside: /outputStatus/,
      values: 'this, status.code',
      start: (_, [call, code]: [object, number]) => sends.get(call)?.settle(undefined, statusNameOf(code)),
    },
    {
      file: server,
      call: /handler\.func/,
      values: 'call, handler',
      start(handoffs, [outer, { path, func }]: [ServerCall, { path: string; func: unknown }], [{ metadata }]: [{ metadata: Metadata }]) {
        const call = innermost(outer);
        const id = parentOf(metadata) ?? idOf(call.stream, 'remotePort', 'localPort');
        const handling = handoffs.handle({ items: [{ channel: nameOf(path), id, attempt: 1 }], handler: func, key: [call] });
        return { returned: () => handling.returned() ?? null, rejected: (error) => end(handling, undefined, error) };
      },
    },
    {
      file: server,
      inside: /respond/,
      values: 'call, err',
      start: (handoffs, [call, error]: [ServerCall, unknown]) => respond(handoffs.find(innermost(call)), error),
    },
    {
      file: serverCall,
      inside: /sendStatus/,
      values: 'this, arguments[0]',
      start: (handoffs, [call, status]: [object, unknown]) => end(handoffs.find(call), dataProperty(status, 'code'), undefined),
    },
    {
      file: serverCall,
      inside: /handleTimeoutHeader/,
      call: /this\.sendStatus/,
      values: 'this',
      start: (handoffs, [call]: [ServerCall]) => cancel(handoffs.find(call), call, 'DEADLINE_EXCEEDED'),
    },
    {
      file: /\/build\/src\/(?:server|transport)\.js$/,
      call: /http2\.(?:connect|createServer|createSecureServer)/,
      start: () => ({ returned: (peer) => void describedPeers.add(peer as object) }),
    },
    {
      file: serverCall,
      inside: /notifyOnCancel/,
      values: 'this',
      start: (handoffs, [call]: [ServerCall]) => cancel(handoffs.find(call), call, 'CANCELLED'),
    },
  ],
};

/** Once the call is over for the caller, only the callback of the handler ends its activity. */
const canceled = new WeakSet<Handling>();
/** Their callback has passed a response, which the server can still fail to serialize. */
const responded = new WeakSet<Handling>();

function respond(handling: Handling | undefined, error: unknown): void {
  if (handling === undefined) return;
  if (error || canceled.has(handling)) end(handling, error ? dataProperty(error, 'code') : 0, error);
  else responded.add(handling);
}

function end(handling: Handling | undefined, code: unknown, error: unknown): void {
  const status = statusNameOf(code);
  if (handling === undefined || (canceled.has(handling) && status === 'DEADLINE_EXCEEDED' && !error)) return;
  handling.detail = status || handling.detail;
  handling.end(isServerError(status) ? 'failed' : 'succeeded', error ?? undefined);
}

/** A stream of responses has no end but the caller's. */
function cancel(handling: Handling | undefined, call: ServerCall, status: string): void {
  if (handling === undefined || canceled.has(handling)) return;
  canceled.add(handling);
  handling.detail = status;
  const hasCallback = call.handler.type === 'unary' || call.handler.type === 'clientStream';
  if (hasCallback && !responded.has(handling)) handling.expire();
  else handling.end('succeeded');
}

function innermost(call: ServerCall): ServerCall {
  return call.nextCall === undefined ? call : innermost(call.nextCall);
}

/** A Unix socket has no ports. */
function idOf(stream: Http2Stream | undefined, client: 'localPort' | 'remotePort', server: typeof client): Id | undefined {
  const socket = stream?.session && (getSymbolProperty(stream.session, 'socket') as Partial<Record<typeof client, number>> | undefined);
  return socket?.[client] && stream!.id ? [socket[client], socket[server] ?? 0, stream!.id] : undefined;
}

function parentOf(metadata: Metadata | undefined): Id | undefined {
  const parent = traceparentOf(metadata?.internalRepr?.get('traceparent')?.[0]);
  return parent === undefined ? undefined : ['traceparent', parent];
}

/** `Stock/Reserve` for `/shop.Stock/Reserve`. */
function nameOf(path: string): string {
  return path.replace(/^\/(?:[^/]*\.)?/, '');
}
