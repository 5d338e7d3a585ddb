// Follows the TCP connections that this thread opens. One that is refused is recorded as a message that did not arrive.

import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { defineEndpoint, noPorts } from './endpoints.ts';
import { recordHttp, withoutQuery } from './httpNames.ts';
import { namesOf } from './names/naming.ts';
import { nameInData, nameInHttp } from './names/packetNames.ts';
import { formatAddress } from './socketIdentity.ts';

/** Enough for the header of a request and the start of its body. */
const maxChunks = 8;

export const connectAttempts: Feature = { name: 'refused connections', level: 'watch', start: followConnects };

function followConnects(tracer: Tracer): Listening {
  const [{ recorder }, names] = [tracer, namesOf(tracer)];
  /** undici reports each request that waited for such a socket. */
  const ofUndici = new WeakSet<object>();
  let isUndiciConnecting = false;
  return {
    undiciConnecting() {
      isUndiciConnecting = true;
    },
    socketConnecting(socket) {
      if (isUndiciConnecting) ofUndici.add(socket);
      else names?.senders?.remember(socket, true);
      isUndiciConnecting = false;
    },
    callEnded: ({ client, request }, error) => client === 'undici' && error !== undefined && recordRefusal(recorder, error, request),
    attemptEnding(handle) {
      const socket = ownerOf(handle) as object;
      const error = (dataProperty(socket, '_readableState') as { readonly errored?: unknown } | undefined)?.errored;
      const request = dataProperty(socket, '_httpMessage');
      if (!error || ofUndici.has(socket) || !recordRefusal(recorder, error, request) || names === undefined) return;
      const data = pendingChunks(socket);
      names.begin();
      names.record(request ? nameInHttp(data, 1, names) : names.orSender(nameInData(data, names), 0, socket), 0);
    },
  };
}

/** The start of what Node.js has kept to write after the connection: a chunk, or a list of objects with one each. */
function pendingChunks(socket: object): readonly unknown[] {
  const data = dataProperty(socket, '_pendingData');
  const chunks: unknown[] = [];
  for (let at = -1; at < maxChunks; at++) {
    const chunk = at < 0 ? data : dataProperty(dataProperty(data, at), 'chunk');
    if (typeof chunk === 'string' || ArrayBuffer.isView(chunk)) chunks[chunks.length] = chunk;
  }
  return chunks;
}

/** `request`: that of node:http or undici, if there is one. Returns false if the error is another one. */
function recordRefusal(recorder: Recorder, error: unknown, request: unknown): boolean {
  const address = refusedAddress(error);
  if (address === '' || !recorder.hasFullDetail) return false;
  const time = recorder.now();
  const endpoint = defineEndpoint(recorder, 'tcp', `>${address}`);
  // `path` is a getter of Node.js in some versions.
  const { method, path } = (request ?? {}) as { readonly method?: unknown; readonly path?: unknown };
  if (typeof method === 'string' && typeof path === 'string')
    recordHttp(recorder, time, endpoint, 'requestSent', 0, `${method} ${withoutQuery(path)}`);
  recorder.begin().endpointClosed(time, endpoint);
  recorder.begin().send(time, endpoint, 0, noPorts);
  return true;
}

/** Empty unless a connection was refused. Of the addresses of a host such as `localhost`, that of IPv4 is preferred. 0.0.0.0 is this machine. */
function refusedAddress(error: unknown): string {
  const errors = dataProperty(error, 'errors');
  const count = dataProperty(errors, 'length');
  let found = '';
  for (let at = -1; at < (typeof count === 'number' ? count : 0) && (found === '' || found[0] === '['); at++) {
    const each = at < 0 ? error : dataProperty(errors, at);
    const address = dataProperty(each, 'address');
    const port = dataProperty(each, 'port');
    if (dataProperty(each, 'code') === 'ECONNREFUSED' && typeof address === 'string' && typeof port === 'number')
      found = formatAddress({ address: address === '0.0.0.0' ? '127.0.0.1' : address, port });
  }
  return found;
}
