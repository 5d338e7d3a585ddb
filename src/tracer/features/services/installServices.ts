// Finds the sockets that are connected to a service, and shows their bytes to its decoder: after TLS, and whichever library uses them.

import type { Socket } from 'node:net';
import { apply } from '../../base/intrinsics.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { findInjector } from '../../sources/injector.ts';
import { observeReads } from '../../sources/socketReads.ts';
import { connectTimeOf } from '../../sources/sockets.ts';
import { HandleStamp } from '../messages/handleStamp.ts';
import { linksOf } from '../messages/links.ts';
import { namesOf } from '../messages/names/naming.ts';
import { readPublication } from '../messages/names/publicationNames.ts';
import { tcpIdentity } from '../messages/socketIdentity.ts';
import type { StreamHandle } from '../messages/stream.ts';
import { streamsOf } from '../messages/streams.ts';
import { CommandRecorder } from './commandRecorder.ts';
import { commandStacksOf } from './commandStacks.ts';
import type { Conversation } from './decoder.ts';
import { Polls } from './polls.ts';
import { isPostgresNegotiation, isPostgresTermination } from './postgres.ts';
import { type Protocol, protocolOf } from './protocols.ts';
import { ServiceConnection } from './serviceConnection.ts';
import { type BytesListener, visitWrittenBytes } from './writtenBytes.ts';

type NodeSocket = Socket & { readonly _handle?: StreamHandle | null; readonly server?: unknown; readonly _httpMessage?: unknown };

/** Of a request for TLS that a Postgres server has declined. */
const negotiationBytes = 8;

export const serviceCommands: Feature = {
  name: 'services',
  level: 'watch',
  start(tracer) {
    const services = new Services(tracer);
    tracer.polling = services;
    const stacks = commandStacksOf(tracer);
    tracer.resources.onInit('services', ['TickObject'], (_asyncId, _type, tick) => stacks.onTickQueued(tick));
    return {
      socketWriting: (socket, isList, data, encoding) => services.writing(socket as NodeSocket, isList, data, encoding),
      handleEnding: (handle) => services.closing(handle),
      afterActivity: (hasTurned) => services.recordSlow(hasTurned),
      beforeEnd: () => services.recordSlow(false),
    };
  },
};

class Services {
  readonly #parts: Tracer;
  readonly #commands: CommandRecorder;
  readonly #open = new Set<ServiceConnection>();
  /** A socket can connect again, with another handle. */
  readonly #tapped = new WeakSet<object>();
  readonly #polls = new Polls();
  /** The numbers of the connections whose closing has no record yet. */
  readonly #unclosed = new WeakMap<ServiceConnection, number>();
  #connections = 0;

  constructor(parts: Tracer) {
    this.#parts = parts;
    this.#commands = new CommandRecorder(parts, this.#polls);
  }

  writing(socket: NodeSocket, isList: boolean, data: unknown, encoding: unknown): void {
    const known = HandleStamp.of<ServiceConnection>(socket._handle);
    if (known === undefined && !socket.connecting) this.#onFirstWrite(socket, isList, data, encoding);
    else if (known === undefined && !socket._httpMessage) namesOf(this.#parts)?.senders?.remember(socket, false);
    else if (known?.isDecoding) {
      this.#parts.recorder.hasCommands = true;
      this.#parts.recorder.now();
      visitWrittenBytes(isList, data, encoding, known);
      // A client of Postgres closes its socket only later, without a line of the user.
      if (isPostgresTermination(data)) this.closing(socket._handle!);
    }
  }

  closing(handle: object): void {
    const { recorder, stacks } = this.#parts;
    const known = HandleStamp.of<ServiceConnection>(handle);
    const connection = known && this.#unclosed.get(known);
    if (!connection || !recorder.hasFullDetail) return;
    this.#unclosed.delete(known);
    const site = stacks.currentSite('closing of services');
    if (site !== 0) recorder.observe('serviceClosed', site, { connection });
  }

  /**
   * To be called shortly after the program has run, and before the last record.
   * @param hasTurned - see {@link Polls.onTimer}
   * @returns whether to call it again even if the program is idle
   */
  recordSlow(hasTurned: boolean): boolean {
    if (this.#open.size === 0) return false;
    const { clock } = this.#parts.recorder;
    return clock.keepingReading(() => {
      let isAnyWaiting = false;
      this.#polls.onTimer(clock.read(), hasTurned);
      this.#open.forEach((connection) => {
        isAnyWaiting = connection.recordSlow() || isAnyWaiting;
      });
      return isAnyWaiting;
    });
  }

  /** As {@link recordSlow}, if there is nothing to record. */
  notePoll(hasTurned: boolean): void {
    const { clock } = this.#parts.recorder;
    clock.keepingReading(() => this.#polls.onTimer(clock.read(), hasTurned));
  }

  /** How long the next call of {@link notePoll} or {@link recordSlow} may wait; undefined if no command is pending. */
  pollDelayMs(): number | undefined {
    let latestNs = -1;
    this.#open.forEach(({ waitingSinceNs }) => {
      if (waitingSinceNs > latestNs) latestNs = waitingSinceNs;
    });
    return latestNs < 0 ? undefined : this.#polls.pauseMs(latestNs);
  }

  #onFirstWrite(socket: NodeSocket, isList: boolean, data: unknown, encoding: unknown): void {
    const handle = socket._handle;
    if (!handle) return;
    // In the middle of a stream, the limits of messages are unknown.
    if (socket.server || !(handle.bytesWritten <= negotiationBytes)) return void new HandleStamp(handle, null);
    const first: BytesListener = {
      written: (bytes, length) => {
        if (HandleStamp.of<ServiceConnection>(handle) === undefined && length > 0 && !isPostgresNegotiation(bytes, length))
          new HandleStamp(handle, this.#follow(socket, handle, protocolOf(bytes, length)));
        HandleStamp.of<ServiceConnection>(handle)?.written(bytes, length);
      },
    };
    visitWrittenBytes(isList, data, encoding, first);
  }

  #follow(socket: NodeSocket, handle: StreamHandle, protocol: Protocol | undefined): ServiceConnection | null {
    if (protocol === undefined) return null;
    const { recorder, resources } = this.#parts;
    const streams = streamsOf(this.#parts);
    const links = linksOf(this.#parts);
    const names = namesOf(this.#parts);
    const key = tcpIdentity(handle, 'tcp')?.key ?? '';
    const link: Conversation['link'] = (kind, role, offset, parts) => {
      const stream = resources.isEnabled ? streams.of(handle) : undefined;
      // The first command is decoded before its write gives the stream an endpoint.
      if (stream === undefined || !streams.ensureIdentified(stream)) return;
      const read = kind === 'publication' && names !== undefined ? readPublication(parts[0]!, parts[1]!, names) : undefined;
      const name = read?.name || `${protocol.service} ${kind}`;
      links.record(kind, role, stream.endpoint, offset, apply(links.keyOf, links, parts), name, role === 'put' ? read?.values : '');
    };
    const parts = { recorder, commands: this.#commands, injector: findInjector(this.#parts.contract), link };
    const connection = new ServiceConnection(parts, protocol, ++this.#connections, key.slice(key.indexOf('>') + 1));
    recorder.now();
    if (recorder.hasFullDetail)
      recorder.observe('serviceOpened', 0, { connection: this.#connections, connectNs: connectTimeOf(socket) }, true);
    this.#open.add(connection);
    this.#unclosed.set(connection, this.#connections);
    if (!this.#tapped.has(socket)) this.#tap(socket);
    this.#tapped.add(socket);
    return connection;
  }

  /** Only on this socket, so that others pay nothing. */
  #tap(socket: NodeSocket): void {
    const connection = (): ServiceConnection | null | undefined => HandleStamp.of<ServiceConnection>(socket._handle);
    const onClose = (): void => {
      const closed = connection();
      if (closed && this.#open.delete(closed)) closed.end('lost');
    };
    observeReads('services', socket, (bytes, length) => connection()?.read(bytes, length), onClose);
  }
}
