// Follows the handles of sockets and pipes, and records their writes, connections and ends.

import { guarded } from '../../base/guard.ts';
import { ownerOf } from '../../base/properties.ts';
import { watchBlockingWrites } from '../../sources/blockingPipes.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { observeClassOf } from '../../sources/sockets.ts';
import { topicOf } from '../../sources/topics.ts';
import { type WriteMethod, writeSizes } from '../../sources/writeSizes.ts';
import { isEmptyResponse } from './emptyAnswers.ts';
import { isNodeInternal } from './ipcMessages.ts';
import { listenersOf } from './listeners.ts';
import { nameWrite } from './names/nameWrite.ts';
import { namesOf } from './names/naming.ts';
import { sendSitesOf } from './sendSites.ts';
import { tcpIdentity } from './socketIdentity.ts';
import type { StreamHandle } from './stream.ts';
import { type Streams, streamsOf } from './streams.ts';
import { watchedHttpOf } from './watchedHttp.ts';

export const socketMessages: Feature = { name: 'messages', level: 'watch', start: recordSockets };

function recordSockets(tracer: Tracer): Listening {
  const { recorder, resources } = tracer;
  const [streams, names, watched] = [streamsOf(tracer), namesOf(tracer), watchedHttpOf(tracer)];
  const { pipes } = streams;
  const sites = sendSitesOf(tracer);
  const servers = followHandles(tracer, streams);
  const handleWriting = (handle: object, method: WriteMethod, data: unknown, areBuffers: boolean): void => {
    const stream = resources.isEnabled ? streams.adopt(handle) : (streams.ofChannel(handle) ?? watched.streamOfWrite(handle));
    if (stream === undefined) return;
    const bytes = writeSizes[method](data, areBuffers);
    const isInternal = stream.identity?.transport === 'ipc' && isNodeInternal(data);
    const timeNs = recorder.now();
    const earlierMessage = stream.httpMessage;
    const start = streams.writing(stream, timeNs, bytes, isInternal);
    if (start >= 0 && !isInternal && recorder.hasFullDetail)
      sites.record(sites.take(stream.httpMessage ?? (ownerOf(handle) as object)) || sites.ofWrite(stream.httpMessage));
    if (names !== undefined && start >= 0 && !isInternal && stream.identity?.transport !== 'http2')
      nameWrite(names, stream, data, areBuffers, start, bytes);
    const startsHttpMessage = names !== undefined && stream.httpMessage !== earlierMessage;
    if (startsHttpMessage && recorder.hasFullDetail && isEmptyResponse(stream, data, areBuffers, bytes))
      recorder.observe('emptyAnswer', 0, { sentNs: timeNs }, true);
  };
  return {
    handleWriting,
    listening: (_resource, emitter, event) => event === 'line' && listenersOf(tracer).followLineReader(emitter),
    socketWriting: (socket) => (socket as { readonly connecting?: boolean }).connecting && sites.keepUntilConnected(socket),
    callCreated: ({ request }) => sites.keep(request, sites.current('request')),
    callSent: ({ client, request, socket }) => client === 'undici' && socket && sites.keep(socket, sites.take(request)),
    pipeConnected: (handle, path, calledNs) => streams.of(handle) && pipes.connected(handle, path, calledNs, recorder.now()),
    handleOpened(handle, fd) {
      if (streams.of(handle) === undefined) return;
      pipes.opened(handle, fd);
      if (pipes.identify(handle) !== null) watchBlockingWrites(handle, fd, (bytes) => handleWriting(handle, 'writeBuffer', bytes, false));
    },
    handleClosing(handle) {
      const stream = streams.of(handle);
      if (stream !== undefined) streams.closing(stream, pipes.isConnection(handle));
      const server = servers.get(handle);
      if (server === undefined) return;
      resources.unwatch(server);
      recorder.begin().asyncCancel(recorder.now(), server);
    },
    handleEnding(handle) {
      if (resources.isEnabled && !recorder.isSuppressed) recorder.observe('handleEnded', 0, {});
      const stream = streams.of(handle);
      if (stream?.kind !== 'tcp' && stream?.kind !== 'tls') return;
      const identity = stream.identity ?? tcpIdentity(stream.handle, 'tcp');
      if (identity !== null) topicOf('connectionEnding').publish(handle, identity.key);
      else if (stream.kind === 'tcp') topicOf('attemptEnding').publish(handle);
    },
  };
}

/** @returns the async ids of the handles of servers */
function followHandles(tracer: Tracer, streams: Streams): WeakMap<object, number> {
  const { recorder, resources } = tracer;
  const servers = new WeakMap<object, number>();
  resources.onInit('messages', ['TCPSERVERWRAP', 'PIPESERVERWRAP'], (asyncId, type, resource) => {
    observeClassOf(resource, recorder);
    servers.set(resource, asyncId);
    resources.watch(asyncId, () => guarded('messages', () => listenersOf(tracer).beforeConnection(resource)));
    if (type === 'PIPESERVERWRAP') streams.pipes.listening(asyncId);
  });
  resources.onInit('messages', ['TCPWRAP', 'PIPEWRAP', 'TLSWRAP'], (asyncId, type, resource, trigger) => {
    const reused = (resource as { readonly handle?: StreamHandle }).handle;
    if (reused !== undefined) return streams.adopt(reused) && streams.renew(reused, asyncId);
    if (type === 'PIPEWRAP') streams.pipes.created(resource, trigger);
    streams.follow(resource as StreamHandle, asyncId).kind = type === 'PIPEWRAP' ? 'pipe' : type === 'TLSWRAP' ? 'tls' : 'tcp';
  });
  const followInUse = (asyncId: number, resource: object): void => {
    const { handle: reused, socket } = resource as { readonly handle?: object; readonly socket?: { readonly _handle?: object } };
    const stream = streams.adopt(socket?._handle ?? reused ?? resource);
    if (stream !== undefined) streams.follow(stream.handle, asyncId);
  };
  // The parser of an HTTP server reads the socket directly, so received bytes are detected in the parser's callbacks.
  resources.onInit('messages', ['HTTPINCOMINGMESSAGE'], (asyncId, _type, resource) => followInUse(asyncId, resource));
  resources.onEarlier(followInUse);
  return servers;
}
