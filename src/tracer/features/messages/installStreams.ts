// Patches Node's stream handles to record the writes, connections and closing of sockets and pipes.

import type { IncomingMessage } from 'node:http';
import { guarded, type RegisterPatch, replaceFunction, wrapMethod } from '../../base/patchMethod.ts';
import { failedCalls, OriginalRangeError } from '../../base/stackOverflow.ts';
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
import { PipeIdentities } from './pipeIdentity.ts';
import { ProxyLinks } from './proxyLinks.ts';
import { tcpIdentity } from './socketIdentity.ts';
import { type Identity, type Stream, type StreamHandle, Streams } from './streams.ts';
import { WatchedHttp } from './watchedHttp.ts';

// Captured at startup, because the program may replace them.
const { apply } = Reflect;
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
const writeNames = Object.keys(writtenBytes);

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

export interface StreamDependencies {
  readonly recorder: MessageRecorder;
  readonly resources: AsyncResources;
  readonly registerPatch: RegisterPatch;
  readonly listeners: Listeners;
  readonly links: Links;
  /** Undefined if names are not recorded. */
  readonly names: MessageNames | undefined;
  /** Ids of the stdio pipes that connect the process with others outside the run. */
  readonly externalPipes: readonly string[];
  /** Called before the handle of a socket or pipe is closed. */
  onStreamClose(handle: object): void;
  /** Called before a TCP connection is closed, reset or shut down. `key`: see `tcpIdentity`. */
  onConnectionEnd(handle: object, key: string): void;
}

/** Records all stream handles created after this call. */
export function installStreams(dependencies: StreamDependencies): FollowedStreams {
  const { recorder, resources, registerPatch, listeners, externalPipes, onStreamClose: onClose, onConnectionEnd } = dependencies;
  const kinds = new WeakMap<object, string>();
  const proxies: ProxyLinks = new ProxyLinks(dependencies.links, (handle) => streams.of(handle));
  const http = new HttpNames(recorder, proxies);
  const pipes = new PipeIdentities(externalPipes);
  const streams = new Streams(recorder, resources, (handle) => identifyHandle(handle, kinds.get(handle), pipes), http, listeners);
  const servers: Servers = new WeakMap();
  const onUnusedEnd = followConnects(recorder, registerPatch, dependencies.names);
  const onEnd = (handle: StreamHandle): void => {
    const kind = kinds.get(handle);
    const identity = kind === 'TCPWRAP' || kind === 'TLSWRAP' ? (streams.of(handle)?.identity ?? tcpIdentity(handle, 'tcp')) : null;
    if (identity !== null) onConnectionEnd(handle, identity.key);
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
  const patch = createPrototypePatcher({
    names: dependencies.names,
    streams,
    isRecording,
    recordedStream,
    servers,
    pipes,
    recorder,
    resources,
    registerPatch,
    onClose,
    onEnd,
  });
  resources.onInit(['TCPSERVERWRAP', 'PIPESERVERWRAP'], (asyncId, type, resource) => {
    patch(resource);
    servers.set(resource, asyncId);
    resources.watch(asyncId, () => guarded(() => listeners.beforeConnection(resource)));
    if (type === 'PIPESERVERWRAP') pipes.listening(asyncId);
  });
  resources.onInit(['TCPWRAP', 'PIPEWRAP', 'TLSWRAP'], (asyncId, type, resource, trigger) => {
    const reused = (resource as { readonly handle?: StreamHandle }).handle;
    if (reused !== undefined) return adopt(reused) && streams.renew(reused, asyncId);
    patch(resource);
    kinds.set(resource, type);
    if (type === 'PIPEWRAP') pipes.created(resource, trigger);
    streams.follow(resource as StreamHandle, asyncId);
  });
  // The parser of an HTTP server reads the socket directly, so received bytes are detected in the parser's callbacks.
  resources.onInit(['HTTPINCOMINGMESSAGE'], (asyncId, _type, resource) => {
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

interface PatchDependencies extends Pick<StreamDependencies, 'names'> {
  readonly streams: Streams;
  /** A cheap check before {@link recordedStream}. */
  isRecording(handle: object): boolean;
  /** Undefined if the writes of this handle are not recorded at the moment. */
  recordedStream(handle: object): Stream | undefined;
  readonly servers: Servers;
  readonly pipes: PipeIdentities;
  readonly resources: AsyncResources;
  readonly recorder: MessageRecorder;
  readonly registerPatch: RegisterPatch;
  onClose(handle: object): void;
  /** Called before a handle is closed, reset or shut down. */
  onEnd(handle: object): void;
}

/** Returns a function that patches all prototypes of a handle, each only once. */
function createPrototypePatcher(dependencies: PatchDependencies): (handle: object) => void {
  const patched = new WeakSet<object>();
  return (handle) => {
    for (let owner = Object.getPrototypeOf(handle); owner !== null && owner !== Object.prototype; owner = Object.getPrototypeOf(owner)) {
      if (patched.has(owner)) continue;
      patched.add(owner);
      for (let index = 0; index < writeNames.length; index++) patchWrite(owner, writeNames[index]!, dependencies);
      patchClose(owner, 'close', dependencies);
      patchClose(owner, 'reset', dependencies);
      patchShutdown(owner, dependencies);
      patchConnect(owner, dependencies);
      patchOpen(owner, dependencies);
    }
  };
}

/** Records a write before it happens. `data` and `areBuffers` are the arguments of the write method with this name. */
function createWriteRecorder(
  name: string,
  { streams, recordedStream, recorder, names }: PatchDependencies,
): (handle: object, data: unknown, areBuffers?: unknown) => void {
  const measure = writtenBytes[name]!;
  return (handle, data, areBuffers) => {
    try {
      const stream = recordedStream(handle);
      if (stream === undefined) return;
      const bytes = measure(data, areBuffers);
      const isInternal = stream.identity?.transport === 'ipc' && isNodeInternal(data);
      const start = streams.writing(stream, recorder.now(), bytes, isInternal);
      if (names !== undefined && start >= 0 && !isInternal && stream.identity?.transport !== 'http2')
        nameWrite(names, stream, data, areBuffers === true, start, bytes);
    } catch (error) {
      if (error instanceof OriginalRangeError) failedCalls.count++;
    }
  };
}

function patchWrite(owner: object, name: string, dependencies: PatchDependencies): void {
  const { isRecording, registerPatch } = dependencies;
  const record = createWriteRecorder(name, dependencies);
  wrapMethod(owner, name, registerPatch, (original) => {
    const methods = {
      // No native write method takes more arguments, or counts them.
      write(this: object, request: unknown, data: unknown, option: unknown): unknown {
        if (isRecording(this)) record(this, data, option);
        return apply(original, this, [request, data, option]);
      },
    };
    return methods.write;
  });
}

function patchClose(owner: object, name: string, dependencies: PatchDependencies): void {
  const { streams, servers, pipes, recorder, resources, registerPatch, onClose, onEnd } = dependencies;
  replaceFunction(owner, name, registerPatch, () => ({
    apply(target, handle: object, args) {
      const stream = streams.of(handle);
      if (stream !== undefined) guarded(() => streams.closing(stream, pipes.isConnection(handle)));
      guarded(() => onClose(handle));
      guarded(() => onEnd(handle));
      const server = servers.get(handle);
      if (server !== undefined) guarded(() => resources.unwatch(server));
      if (server !== undefined) guarded(() => recorder.begin().asyncCancel(recorder.now(), server));
      return apply(target, handle, args);
    },
  }));
}

function patchShutdown(owner: object, { registerPatch, onEnd }: PatchDependencies): void {
  replaceFunction(owner, 'shutdown', registerPatch, () => ({
    apply(target, handle: object, args) {
      guarded(() => onEnd(handle));
      return apply(target, handle, args);
    },
  }));
}

/** For the client of a Unix socket, only this call contains the path. */
function patchConnect(owner: object, { streams, pipes, recorder, registerPatch }: PatchDependencies): void {
  replaceFunction(owner, 'connect', registerPatch, () => ({
    apply(target, handle: object, args) {
      const path: unknown = args[1];
      if (typeof path !== 'string' || args.length !== 2 || streams.of(handle) === undefined) return apply(target, handle, args);
      const start = recorder.now();
      const result = apply(target, handle, args);
      guarded(() => pipes.connected(handle, path, start, recorder.now()));
      return result;
    },
  }));
}

function patchOpen(owner: object, dependencies: PatchDependencies): void {
  const { streams, pipes, isRecording, registerPatch } = dependencies;
  const record = createWriteRecorder('writeBuffer', dependencies);
  replaceFunction(owner, 'open', registerPatch, () => ({
    apply(target, handle: object, args) {
      const result = apply(target, handle, args);
      const fd: unknown = args[0];
      if (typeof fd !== 'number' || streams.of(handle) === undefined) return result;
      guarded(() => {
        pipes.opened(handle, fd);
        if (pipes.identify(handle) !== null)
          watchBlockingWrites(handle, fd, registerPatch, (bytes) => isRecording(handle) && record(handle, bytes));
      });
      return result;
    },
  }));
}
