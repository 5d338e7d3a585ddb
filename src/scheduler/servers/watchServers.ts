// Logs where a thread listens, which servers it connects to, and what it sends them. The launcher finds the outside servers in that log.

import { Socket } from 'node:net';
import { join, resolve } from 'node:path';
import {
  addressOf,
  type Endpoint,
  findOutsideServers,
  type Peer,
  type SentCommand,
  type ServerLogLine,
  serversFileName,
} from '../../model/schedule/servers.ts';
import { observe, observeInstance } from '../../tracer/base/patch.ts';
import { visitWrittenBytes } from '../../tracer/features/services/writtenBytes.ts';
import { observeReads } from '../../tracer/sources/socketReads.ts';
import type { Internals, Methods } from '../internals.ts';
import { openSharedLog, openSharedLogReader } from '../sharedLog.ts';
import { CommandReader } from './commandReader.ts';

interface Handle {
  /** Of a TLS handle: the one that carries its bytes. */
  readonly _parent?: Handle;
  getsockname?(result: object): number;
  getpeername?(result: object): number;
}

interface NodeSocket {
  readonly _handle?: Handle | null;
  /** The name that was looked up. */
  readonly _host?: string | null;
}

export interface WatchedServers {
  /** Whether any thread of the run has reached an outside server by now. */
  hasOutsideServer(): boolean;
  /** Called when this thread has reached any server, before the program learns that. */
  onContact?: () => void;
}

const part = 'servers';

/**
 * @param isProgram - whether the thread runs the user's code by now, or was started by it. Otherwise it is a tool, of which only
 * databases and writes count: a migration is the user's business, but npm's check for updates is not.
 */
export function watchServers(internals: Internals, folder: string, isProgram: () => boolean): WatchedServers {
  const log = openSharedLog<ServerLogLine>(internals, join(folder, serversFileName));
  const readLog = openSharedLogReader<ServerLogLine>(internals, join(folder, serversFileName));
  const watched: WatchedServers = { hasOutsideServer: () => findOutsideServers(readLog()).length > 0 };
  const peers = new WeakMap<Handle, Peer>();
  const peerOf = (handle: Handle | undefined): Peer | undefined => handle && (peers.get(handle) ?? peerOf(handle._parent));
  const logContact = (handle: Handle, command: SentCommand | null, isDatabase = false): void => {
    const peer = peerOf(handle);
    const counts = isDatabase || command?.effect === 'write' || isProgram();
    if (peer !== undefined && counts) log({ kind: 'contact', peer, command });
  };
  watchListeners(internals, (endpoint) => log({ kind: 'listener', endpoint }));
  watchConnections(internals, (handle, peer) => {
    peers.set(handle, peer);
    logContact(handle, null);
    watched.onContact?.();
  });
  watchCommands((handle) => peerOf(handle) !== undefined, logContact);
  watchDatagrams(internals, (peer) => {
    if (isProgram()) log({ kind: 'contact', peer, command: { protocol: 'UDP', name: null, effect: 'unknown' } });
  });
  // It writes to its socket in native code.
  observe(part, prototypeOf(internals, 'http2', 'Http2Session'), 'consume', {
    before: (_, [handle]) => logContact(handle as Handle, { protocol: 'HTTP/2', name: null, effect: 'unknown' }),
  });
  return watched;
}

function watchListeners(internals: Internals, onListen: (endpoint: Endpoint) => void): void {
  observe<Handle>(part, prototypeOf(internals, 'tcp_wrap', 'TCP'), 'listen', {
    after: (handle, _, error) => !error && onListen(endpointOf(handle, 'getsockname')),
  });
  for (const method of ['bind', 'bind6'])
    observe<Handle>(part, prototypeOf(internals, 'udp_wrap', 'UDP'), method, {
      after: (handle, _, error) => !error && onListen(endpointOf(handle, 'getsockname')),
    });
  observe(part, prototypeOf(internals, 'pipe_wrap', 'Pipe'), 'bind', {
    after: (_, [path], error) => !error && onListen(peerAtPath(path as string)),
  });
}

function watchConnections(internals: Internals, onConnect: (handle: Handle, peer: Peer) => void): void {
  const watch = (prototype: object, method: string, findPeer: (handle: Handle, target: string) => Peer): void =>
    observe<Handle>(part, prototype, method, {
      before: (handle, [request, target]) =>
        observeInstance(part, request as object, 'oncomplete', {
          before: (_, [error]) => !error && onConnect(handle, findPeer(handle, target as string)),
        }),
    });
  const findTcpPeer = (handle: Handle): Peer => tcpPeerOf(handle, Reflect.get(handle, internals.symbols.owner_symbol));
  for (const method of ['connect', 'connect6']) watch(prototypeOf(internals, 'tcp_wrap', 'TCP'), method, findTcpPeer);
  watch(prototypeOf(internals, 'pipe_wrap', 'Pipe'), 'connect', (_, path) => peerAtPath(path));
}

function watchDatagrams(internals: Internals, onSend: (peer: Peer) => void): void {
  for (const method of ['send', 'send6'])
    observe<Handle>(part, prototypeOf(internals, 'udp_wrap', 'UDP'), method, {
      before(handle, [, , , givenPort, givenHost]) {
        // A connected socket passes no address.
        const { host, port } =
          typeof givenHost === 'string' ? { host: givenHost, port: Number(givenPort) } : endpointOf(handle, 'getpeername');
        onSend({ host, port, address: addressOf(host, port), isOnThisMachine: true, isDatagram: true });
      },
    });
}

/** Reads the bytes above TLS. Node.js repeats a write that was made before the connection was established. */
function watchCommands(
  isConnectedClient: (handle: Handle) => boolean,
  onCommand: (handle: Handle, command: SentCommand, isDatabase: boolean) => void,
): void {
  const readers = new WeakMap<Handle, CommandReader>();
  const tapped = new WeakSet<NodeSocket>();
  observe<NodeSocket>(part, Socket.prototype, '_writeGeneric', {
    before(socket, [isList, data, encoding]) {
      const handle = socket._handle;
      if (!handle || !isConnectedClient(handle)) return;
      const reader: CommandReader = readers.get(handle) ?? new CommandReader((command) => onCommand(handle, command, reader.isDatabase));
      readers.set(handle, reader);
      visitWrittenBytes(isList === true, data, encoding, reader);
      if (!reader.isDatabase || tapped.has(socket)) return;
      tapped.add(socket);
      observeReads(part, socket, (bytes, length) => readers.get(socket._handle!)?.read(bytes, length));
    },
  });
}

function tcpPeerOf(handle: Handle, socket: NodeSocket | undefined): Peer {
  const { host, port } = endpointOf(handle, 'getpeername');
  const name = socket?._host ?? host;
  const isOnThisMachine = host.startsWith('127.') || host === endpointOf(handle, 'getsockname').host;
  return { host, port, address: addressOf(name, port), isOnThisMachine };
}

/** A name that starts with a null character is no path. */
function peerAtPath(path: string): Peer {
  const host = path.startsWith('\0') ? `@${path.slice(1)}` : resolve(path);
  return { host, port: null, address: host, isOnThisMachine: true };
}

/** @throws Error if the connection has been reset already */
function endpointOf(handle: Handle, method: 'getsockname' | 'getpeername'): Endpoint {
  const result = { address: '', port: 0 };
  if (handle[method]?.(result) !== 0) throw new Error(`${method} has failed`);
  return { host: result.address.replace('::ffff:', ''), port: result.port };
}

function prototypeOf({ binding }: Internals, name: Parameters<Internals['binding']>[0], type: string): object {
  return (binding(name)[type] as Methods).prototype as object;
}
