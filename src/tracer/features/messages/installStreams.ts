// Patches Node's stream handles to record the writes, connections and closing of sockets and pipes.

import type { IncomingMessage } from 'node:http';
import { guarded } from '../../base/guard.ts';
import { getPrototypeOf, hasOwn } from '../../base/intrinsics.ts';
import { type Observer, observe } from '../../base/patch.ts';
import type { Tracer } from '../../sources/feature.ts';
import { topicOf } from '../../sources/topics.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { watchBlockingWrites } from './blockingPipes.ts';
import { followConnects } from './connectAttempts.ts';
import { HttpNames } from './httpNames.ts';
import { isNodeInternal } from './ipcMessages.ts';
import type { Links } from './links.ts';
import type { Listeners } from './listeners.ts';
import type { MessageRecorder } from './messageRecorder.ts';
import type { MessageNames } from './names/messageNames.ts';
import { nameWrite } from './names/nameWrite.ts';
import { namesOf } from './names/naming.ts';
import { PipeIdentities } from './pipeIdentity.ts';
import { ProxyLinks } from './proxyLinks.ts';
import { tcpIdentity } from './socketIdentity.ts';
import { type Identity, type Stream, type StreamHandle, Streams } from './streams.ts';
import { WatchedHttp } from './watchedHttp.ts';

// Captured at startup, because the program may replace them.
const { byteLength } = Buffer;

/** For each write method, the number of bytes that a call writes, from its second and third argument. */
const writtenBytes: Readonly<Record<string, (data: unknown, areBuffers: unknown) => number>> = {
  writeBuffer: (data) => (data as Uint8Array).byteLength,
  writev: (data, areBuffers) => chunksByteLength(data as readonly unknown[], areBuffers === true),
  writeUtf8String: (data) => byteLength(data as string),
  writeAsciiString: (data) => (data as string).length,
  writeLatin1String: (data) => (data as string).length,
  writeUcs2String: (data) => (data as string).length * 2,
};

/** `chunks`: only buffers, or each chunk followed by its encoding. */
function chunksByteLength(chunks: readonly unknown[], areBuffers: boolean): number {
  let bytes = 0;
  for (let index = 0; index < chunks.length; index += areBuffers ? 1 : 2) {
    const chunk = chunks[index] as string | Uint8Array;
    bytes += typeof chunk === 'string' ? byteLength(chunk, chunks[index + 1] as BufferEncoding) : chunk.byteLength;
  }
  return bytes;
}

const kindsByClass: ReadonlyMap<string, string> = new Map([
  ['TCP', 'TCPWRAP'],
  ['TLSWrap', 'TLSWRAP'],
]);

export interface FollowedStreams {
  readonly streams: Streams;
  /** Patches the prototypes of a handle that was created before the tracer started. */
  readonly patch: (handle: object) => void;
  /** To be called when an HTTP server has received the header of a request. */
  onRequest(handle: object, request: IncomingMessage): void;
}

/** Records all stream handles created after this call. */
export function installStreams(tracer: Tracer, listeners: Listeners, links: Links): FollowedStreams {
  const [{ recorder, resources, contract }, names] = [tracer, namesOf(tracer)];
  const kinds = new WeakMap<object, string>();
  const proxies: ProxyLinks = new ProxyLinks(links, (handle) => streams.of(handle));
  const http = new HttpNames(recorder, proxies);
  const pipes = new PipeIdentities(contract.externalPipes ?? []);
  const streams = new Streams(recorder, resources, (handle) => identifyHandle(handle, kinds.get(handle), pipes), http, listeners);
  const servers: Servers = new WeakMap();
  const onUnusedEnd = followConnects(recorder, names);
  const onEnd = (handle: StreamHandle): void => {
    const kind = kinds.get(handle);
    const identity = kind === 'TCPWRAP' || kind === 'TLSWRAP' ? (streams.of(handle)?.identity ?? tcpIdentity(handle, 'tcp')) : null;
    if (identity !== null) topicOf('connectionEnding').publish(handle, identity.key);
    else if (kind === 'TCPWRAP') onUnusedEnd(handle);
  };
  /** The stream of a handle. Creates it for a TCP or TLS socket that was opened while the async hook was disabled. */
  const adopt = (handle: object): Stream | undefined => {
    const known = streams.of(handle);
    const kind = known === undefined ? kindsByClass.get(handle.constructor.name) : undefined;
    if (kind === undefined || tcpIdentity(handle as StreamHandle, 'tcp') === null) return known;
    patch(handle);
    kinds.set(handle, kind);
    return streams.add(handle as StreamHandle);
  };
  const isRecording = (handle: object): boolean => resources.isEnabled || watched.isRecording || streams.ofChannel(handle) !== undefined;
  const recordedStream = (handle: object): Stream | undefined =>
    resources.isEnabled ? adopt(handle) : (streams.ofChannel(handle) ?? watched.streamOfWrite(handle));
  const patch = createPrototypePatcher({ names, streams, isRecording, recordedStream, servers, pipes, recorder, resources, onEnd });
  resources.onInit('messages', ['TCPSERVERWRAP', 'PIPESERVERWRAP'], (asyncId, type, resource) => {
    patch(resource);
    servers.set(resource, asyncId);
    resources.watch(asyncId, () => guarded('messages', () => listeners.beforeConnection(resource)));
    if (type === 'PIPESERVERWRAP') pipes.listening(asyncId);
  });
  resources.onInit('messages', ['TCPWRAP', 'PIPEWRAP', 'TLSWRAP'], (asyncId, type, resource, trigger) => {
    const reused = (resource as { readonly handle?: StreamHandle }).handle;
    if (reused !== undefined) return adopt(reused) && streams.renew(reused, asyncId);
    patch(resource);
    kinds.set(resource, type);
    if (type === 'PIPEWRAP') pipes.created(resource, trigger);
    streams.follow(resource as StreamHandle, asyncId);
  });
  // The parser of an HTTP server reads the socket directly, so received bytes are detected in the parser's callbacks.
  resources.onInit('messages', ['HTTPINCOMINGMESSAGE'], (asyncId, _type, resource) => {
    const handle = (resource as { readonly socket?: { readonly _handle?: StreamHandle } }).socket?._handle;
    if (handle && adopt(handle) !== undefined) streams.follow(handle, asyncId);
  });
  resources.onEarlier((asyncId, resource) => {
    const { handle: reused, socket } = resource as { readonly handle?: object; readonly socket?: { readonly _handle?: object } };
    const stream = adopt(socket?._handle ?? reused ?? resource);
    if (stream !== undefined) streams.follow(stream.handle, asyncId);
  });
  const watched = new WatchedHttp({ recorder, resources, streams, adopt, patch });
  http.listenToUndici(streams);
  const onRequest = (handle: object, request: IncomingMessage): void => {
    watched.onRequest(handle);
    if (isRecording(handle)) proxies.requestReceived(request);
  };
  return { streams, patch, onRequest };
}

function identifyHandle(handle: StreamHandle, kind: string | undefined, pipes: PipeIdentities): Identity | null {
  if (kind === undefined) return null;
  return kind === 'PIPEWRAP' ? pipes.identify(handle) : tcpIdentity(handle, kind === 'TLSWRAP' ? 'tls' : 'tcp');
}

/** The async ids of the handles of servers. */
type Servers = WeakMap<object, number>;

interface PatchDependencies {
  readonly names: MessageNames | undefined;
  readonly streams: Streams;
  /** A cheap check before {@link recordedStream}. */
  isRecording(handle: object): boolean;
  /** Undefined if the writes of this handle are not recorded at the moment. */
  recordedStream(handle: object): Stream | undefined;
  readonly servers: Servers;
  readonly pipes: PipeIdentities;
  readonly resources: AsyncResources;
  readonly recorder: MessageRecorder;
  /** Called before a handle is closed, reset or shut down. */
  onEnd(handle: object): void;
}

/** Returns a function that patches all prototypes of a handle, each only once. */
function createPrototypePatcher(dependencies: PatchDependencies): (handle: object) => void {
  const patched = new WeakSet<object>();
  const observers = createObservers(dependencies);
  for (const name of Object.keys(writtenBytes))
    observers[name] = {
      before: (handle, args) => dependencies.isRecording(handle) && recordWrite(dependencies, handle, name, args[1], args[2]),
    };
  const names = Object.keys(observers);
  return (handle) => {
    for (
      let owner = getPrototypeOf(handle);
      owner !== null && owner !== Object.prototype && !patched.has(owner);
      owner = getPrototypeOf(owner)
    ) {
      patched.add(owner);
      for (let at = 0; at < names.length; at++)
        if (hasOwn(owner, names[at]!)) observe('messages', owner, names[at]!, observers[names[at]!]!);
    }
  };
}

/** Records a write before it happens. `data` and `areBuffers` are the arguments of `method`. */
function recordWrite(dependencies: PatchDependencies, handle: object, method: string, data: unknown, areBuffers?: unknown): void {
  const { streams, recordedStream, recorder, names } = dependencies;
  const stream = recordedStream(handle);
  if (stream === undefined) return;
  const bytes = writtenBytes[method]!(data, areBuffers);
  const isInternal = stream.identity?.transport === 'ipc' && isNodeInternal(data);
  const start = streams.writing(stream, recorder.now(), bytes, isInternal);
  if (names !== undefined && start >= 0 && !isInternal && stream.identity?.transport !== 'http2')
    nameWrite(names, stream, data, areBuffers === true, start, bytes);
}

function createObservers(dependencies: PatchDependencies): Record<string, Observer> {
  const { streams, servers, pipes, recorder, resources, isRecording, onEnd } = dependencies;
  let connectNs = 0;
  const close: Observer = {
    before(handle) {
      const stream = streams.of(handle);
      if (stream !== undefined) streams.closing(stream, pipes.isConnection(handle));
      topicOf('handleClosing').publish(handle);
      onEnd(handle);
      const server = servers.get(handle);
      if (server === undefined) return;
      resources.unwatch(server);
      recorder.begin().asyncCancel(recorder.now(), server);
    },
  };
  /** For the client of a Unix socket, only this call contains the path. */
  const hasPath = (handle: object, args: readonly unknown[]): boolean =>
    typeof args[1] === 'string' && args.length === 2 && streams.of(handle) !== undefined;
  const connect: Observer = {
    before(handle, args) {
      if (hasPath(handle, args)) connectNs = recorder.now();
    },
    after: (handle, args) => hasPath(handle, args) && pipes.connected(handle, args[1] as string, connectNs, recorder.now()),
  };
  const open: Observer = {
    after(handle, { 0: fd }) {
      if (typeof fd !== 'number' || streams.of(handle) === undefined) return;
      pipes.opened(handle, fd);
      if (pipes.identify(handle) !== null)
        watchBlockingWrites(handle, fd, (bytes) => isRecording(handle) && recordWrite(dependencies, handle, 'writeBuffer', bytes));
    },
  };
  return { close, reset: close, shutdown: { before: onEnd }, connect, open };
}
