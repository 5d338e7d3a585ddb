// Sets up a thread for `explore --duplicate`: its servers get copies of each request that may write. The event loop stays as it is.

import type { IncomingHttpHeaders, IncomingMessage, Server, ServerResponse } from 'node:http';
import { Server as NetServer, type Socket } from 'node:net';
import { threadId } from 'node:worker_threads';
import { safeMethods, type TrialStep } from '../../model/schedule/trials.ts';
import { substitute } from '../../tracer/base/patch.ts';
import { observeReads } from '../../tracer/sources/socketReads.ts';
import type { Internals } from '../internals.ts';
import { HeldWrites } from '../servers/heldWrites.ts';
import { type Copy, copyContext, findSender, markOutgoingRequests, publish } from './copyContext.ts';
import { Entrance } from './entrance.ts';
import { Meeting } from './meeting.ts';
import { type Exchange, maxUploadBytes, Trial } from './trial.ts';

export function startDuplicating(internals: Internals): void {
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
  markOutgoingRequests();

  const reception = new Reception(meeting);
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

/** Decides what happens to each request. One trial runs at a time, so that only its own copies meet. */
class Reception {
  readonly #entrance = new Entrance();
  readonly #meeting: Meeting;
  #trialCount = 0;
  /** That of this thread, or of another one whose copies have sent requests here. Empty if there is none. */
  #runningTrial = '';
  #guestCount = 0;

  constructor(meeting: Meeting) {
    this.#meeting = meeting;
  }

  receive(exchange: Exchange, deliver: () => unknown): unknown {
    const { request, response } = exchange;
    // A library can make up a request, as `fastify.inject` does, or emit one again.
    if (!(request.socket?.readable && 'parser' in request.socket)) return deliver();

    const copy = this.#entrance.copyOf(request.socket);
    if (copy !== undefined) {
      publish({ step: 'copy', ...copy, response });
      response.once('close', () => copy.trial === this.#runningTrial && this.#meeting.noteAnswer(copy.copy));
      return copyContext.run(copy, deliver);
    }
    const sender = findSender(request);
    if (sender !== undefined) {
      publish({ step: 'nested', ...sender, response });
      this.#join(sender, response);
      return copyContext.run(sender, deliver);
    }

    if (safeMethods.includes(request.method!)) return deliver();
    const obstacle = this.#findObstacle(request);
    if (obstacle === undefined) return this.#startTrial(exchange);
    publish({ step: obstacle, trial: '', response });
    return deliver();
  }

  #findObstacle({ socket, headers }: IncomingMessage): TrialStep | undefined {
    if ('encrypted' in socket) return 'tls';
    if (Number(headers['content-length']) > maxUploadBytes) return 'upload';
    return this.#runningTrial === '' ? undefined : 'busy';
  }

  #startTrial(exchange: Exchange): true {
    const id = `${process.pid}.${threadId}.${++this.#trialCount}`;
    this.#runningTrial = id;
    void new Trial(id, exchange, this.#entrance, this.#meeting).run().then(() => {
      this.#runningTrial = '';
    });
    return true;
  }

  /** The copies of another thread meet here, for as long as one of their requests is open. */
  #join({ trial, copy }: Copy, response: ServerResponse): void {
    const isFree = this.#runningTrial === '';
    const isOfGuests = this.#guestCount > 0 && trial === this.#runningTrial;
    if (copy === 'repetition' || !(isFree || isOfGuests)) return;
    if (isFree) this.#meeting.open(trial);
    this.#runningTrial = trial;
    this.#guestCount++;
    response.once('close', () => {
      this.#meeting.noteAnswer(copy);
      if (--this.#guestCount > 0) return;
      this.#meeting.close();
      this.#runningTrial = '';
    });
  }
}
