// Sets up a thread for `explore --duplicate`: its servers get copies of each request that may write. The event loop stays as it is.

import type { IncomingHttpHeaders, IncomingMessage, Server, ServerResponse } from 'node:http';
import { Server as NetServer, type Socket } from 'node:net';
import { safeMethods } from '../../model/schedule/trials.ts';
import { substitute } from '../../tracer/base/patch.ts';
import { observeReads } from '../../tracer/sources/socketReads.ts';
import { HeldWrites } from '../servers/heldWrites.ts';
import type { WatchedThread } from '../watchProgram.ts';
import { markOutgoingRequests, publish } from './copyContext.ts';
import { publishEffectsOfCopies } from './copyEffects.ts';
import { Meeting } from './meeting.ts';
import { Reception } from './reception.ts';
import { captureHttpClient } from './sentCopy.ts';

export function startDuplicating(thread: WatchedThread): void {
  const { internals } = thread;
  captureHttpClient();
  const meeting = new Meeting();
  const socketOf = (handle: object): (Socket & { readonly server?: object | null }) | undefined =>
    Reflect.get(handle, internals.symbols.owner_symbol);
  new HeldWrites(internals).install({
    mayHold: (handle) => socketOf(handle)?.server === null,
    open(handle, _protocol, onRead) {
      observeReads('duplicates', socketOf(handle)!, (bytes, length) => onRead(bytes.subarray(0, length)));
      return meeting.addConnection();
    },
  });

  const reception = new Reception(meeting);
  markOutgoingRequests((trial) => reception.isRunning(trial));
  publishEffectsOfCopies(thread, (trial) => reception.isRunning(trial));
  process.on('uncaughtExceptionMonitor', () => reception.noteCrash());
  substitute(
    NetServer.prototype,
    'emit',
    () =>
      function emit(this: unknown, ...args: unknown[]): unknown {
        // Tools for monitoring replace the method of the base class.
        const deliver = (): unknown => Reflect.apply(Object.getPrototypeOf(NetServer.prototype).emit, this, args);
        const [name, first, second] = args;
        if (name === 'stream') noteHttp2(second as IncomingHttpHeaders | undefined);
        const isHttp1 = name === 'request' && (first as IncomingMessage | undefined)?.httpVersionMajor === 1;
        if (!isHttp1) return deliver();
        const exchange = { server: this as Server, request: first as IncomingMessage, response: second as ServerResponse };
        return reception.receive(exchange, deliver);
      },
  );
}

function noteHttp2(headers: IncomingHttpHeaders | undefined): void {
  const method = headers?.[':method'];
  if (typeof method !== 'string' || safeMethods.includes(method)) return;
  publish({ step: 'http2', trial: '', target: { method, url: String(headers![':path']) } });
}
