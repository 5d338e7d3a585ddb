// Finds the sockets that are connected to a service, and shows their bytes to its decoder: after TLS, and whichever library uses them.

import type { Socket } from 'node:net';
import type { Links } from '../messages/links.ts';
import type { MessageNames } from '../messages/names/messageNames.ts';
import { nameOfPublication } from '../messages/names/publicationNames.ts';
import { tcpIdentity } from '../messages/socketIdentity.ts';
import type { StreamHandle } from '../messages/streams.ts';
import { type Method, type RegisterPatch, withPropertiesOf, wrapMethod } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { AnswerEnd } from './answerEnd.ts';
import { CommandRecorder } from './commandRecorder.ts';
import type { Conversation } from './decoder.ts';
import { HandleStamp } from './handleStamp.ts';
import { Polls } from './polls.ts';
import { isPostgresNegotiation } from './postgres.ts';
import { type Protocol, protocolOf } from './protocols.ts';
import { ServiceConnection } from './serviceConnection.ts';
import { type BytesListener, visitWrittenBytes } from './writtenBytes.ts';

export interface ServiceDependencies {
  readonly recorder: Recorder;
  readonly registerPatch: RegisterPatch;
  /** Undefined if names are not recorded. */
  readonly names: MessageNames | undefined;
  readonly links: Links;
  /** 0 unless the writes and reads of the handle have records. */
  endpointOf(handle: object): number;
  currentSite(key: string, depth: number): number;
  hasProgramHooks(): boolean;
}

type NodeSocket = Socket & { readonly _handle?: StreamHandle | null; readonly server?: unknown; readonly _httpMessage?: unknown };

// Captured at startup, because the program may replace them.
const { apply, defineProperty } = Reflect;
const { getOwnPropertySymbols } = Object;
/** Of a request for TLS that a Postgres server has declined. */
const negotiationBytes = 8;

export class Services {
  readonly #parts: ServiceDependencies;
  readonly #commands: CommandRecorder;
  readonly #open = new Set<ServiceConnection>();
  /** A socket can connect again, with another handle. */
  readonly #tapped = new WeakSet<object>();
  readonly #polls = new Polls();
  #connections = 0;

  constructor(parts: ServiceDependencies) {
    this.#parts = parts;
    const answerEnd = new AnswerEnd(parts.recorder, parts.hasProgramHooks);
    this.#commands = new CommandRecorder(parts.recorder, this.#polls, answerEnd, parts.names !== undefined, (key) =>
      parts.currentSite(key, 0),
    );
    const { clock } = parts.recorder;
    const onFirstWrite = this.#onFirstWrite.bind(this);
    wrapMethod(process.getBuiltinModule('node:net').Socket.prototype, '_writeGeneric', parts.registerPatch, (original) => {
      const methods = {
        write(this: NodeSocket, isList: boolean, data: unknown, encoding: unknown, callback: unknown): unknown {
          try {
            const known = HandleStamp.of(this._handle);
            // Node.js repeats the call when the socket has connected.
            if (known === undefined && !this.connecting) onFirstWrite(this, isList, data, encoding);
            else if (known === undefined && !this._httpMessage) parts.names?.senders?.remember(this, false);
            else if (known?.isDecoding) {
              clock.read();
              visitWrittenBytes(isList, data, encoding, known);
            }
          } catch {}
          return apply(original, this, [isList, data, encoding, callback]);
        },
      };
      return methods.write as Method;
    });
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
        if (HandleStamp.of(handle) === undefined && length > 0 && !isPostgresNegotiation(bytes, length))
          new HandleStamp(handle, this.#follow(socket, handle, protocolOf(bytes, length)));
        HandleStamp.of(handle)?.written(bytes, length);
      },
    };
    visitWrittenBytes(isList, data, encoding, first);
  }

  #follow(socket: NodeSocket, handle: StreamHandle, protocol: Protocol | undefined): ServiceConnection | null {
    if (protocol === undefined) return null;
    const { recorder, links, names, endpointOf } = this.#parts;
    const key = tcpIdentity(handle, 'tcp')?.key ?? '';
    const link: Conversation['link'] = (kind, role, offset, parts) => {
      const endpoint = endpointOf(handle);
      if (endpoint === 0) return;
      const name = kind === 'publication' && names !== undefined ? nameOfPublication(parts[0]!, parts[1]!, names) : '';
      links.record(kind, role, endpoint, offset, apply(links.keyOf, links, parts), name || `${protocol.service} ${kind}`);
    };
    const parts = { recorder, commands: this.#commands, link };
    const connection = new ServiceConnection(parts, protocol, ++this.#connections, key.slice(key.indexOf('>') + 1));
    recorder.now();
    this.#open.add(connection);
    if (!this.#tapped.has(socket)) this.#tap(socket);
    this.#tapped.add(socket);
    return connection;
  }

  /** Only on this socket, so that others pay nothing. With the option `onread`, Node.js calls its callback instead of `push`. */
  #tap(socket: NodeSocket): void {
    const connection = (): ServiceConnection | null | undefined => HandleStamp.of(socket._handle);
    const symbols = getOwnPropertySymbols(socket);
    for (let at = 0; at < symbols.length; at++)
      if (symbols[at]!.description === 'kBufferCb')
        this.#precede(socket, symbols[at]!, (length, bytes) => connection()?.read(bytes as Buffer, length as number));
    this.#precede(socket, 'push', (bytes) => bytes && connection()?.read(bytes as Buffer, (bytes as Buffer).length));
    this.#precede(socket, '_destroy', () => {
      const closed = connection();
      if (closed && this.#open.delete(closed)) closed.end('lost');
    });
  }

  #precede(socket: NodeSocket, name: string | symbol, listener: (first: unknown, second: unknown) => unknown): void {
    const original: unknown = Reflect.get(socket, name);
    if (typeof original !== 'function') return;
    const methods = {
      call(this: unknown, first: unknown, second: unknown): unknown {
        try {
          listener(first, second);
        } catch {}
        return apply(original, this, [first, second]);
      },
    };
    const value = typeof name === 'string' ? withPropertiesOf(original, methods.call as Method) : methods.call;
    this.#parts.registerPatch(value, original);
    defineProperty(socket, name, { value, writable: true, configurable: true });
  }
}
