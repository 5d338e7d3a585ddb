// The events that features can listen to.

import type { ChildProcess } from 'node:child_process';
import type { BroadcastChannel, MessageChannel, Worker } from 'node:worker_threads';
import type { Site } from '../../model/facts/sites.ts';
import type { FileMode, ThingStep } from '../../model/kinds/thingKinds.ts';
import type { HttpMark } from '../../model/vocabulary.ts';
import { createObject } from '../base/intrinsics.ts';
import { Topic } from '../base/topic.ts';
import type { EmitterClass } from '../resources/emitterClass.ts';
import type { Exchange, HttpCall } from '../resources/httpMessages.ts';
import type { Moment, Resource } from '../resources/resource.ts';
import type { Fill } from '../resources/states.ts';
import type { StreamExchange } from '../resources/streamExchange.ts';
import type { WriteMethod } from './writeSizes.ts';

export interface Address {
  readonly address?: string;
  readonly port?: number;
}

/** The arguments of each event. An event with a resource is published only for objects that the registry follows. */
export interface Events {
  /** All features have started, and the program is about to. */
  ready: [];
  /** The program has run a moment ago. A listener returns true to be called again even if the program is idle. See `FlushDependencies`. */
  afterActivity: [hasTurned: boolean];
  /** The registry has read the states of its resources. */
  statesRead: [moment: Moment];
  /** A reader may lack the earlier records, so facts of the whole run have to be repeated. */
  checkpoint: [];
  /** The last record of the thread follows. */
  beforeEnd: [exitCode: number];

  /** `first` is the id of the file's first site. */
  sitesAdded: [first: number, sites: readonly Site[]];
  userSourceLoaded: [source: string, path: string];
  moduleLoaded: [name: string];
  moduleRead: [path: string, source: string | Uint8Array];
  fileLoaded: [isInstrumented: boolean];
  /** The tracer has resolved, compiled or instrumented a file, from `startNs` until the last reading of the clock. */
  filePrepared: [startNs: number];

  /** A class has its first instance. */
  emitterClassAdded: [prototype: object, type: EmitterClass];
  /** Its constructor has not ended yet. `resource` is undefined if there are too many of its class. */
  emitterCreated: [resource: Resource | undefined, emitter: object, type: EmitterClass];
  emitting: [resource: Resource, emitter: object, event: string, args: readonly unknown[]];
  /** The event has had no listener. */
  unheard: [resource: Resource, emitter: object, event: string];
  /** An `EventEmitter` is about to get a listener. */
  listening: [resource: Resource | undefined, emitter: object, event: string];
  /** An `EventTarget` has got a listener. */
  targetListening: [target: object, event: string];
  childCreated: [resource: Resource, child: object];

  /** A method of a stream or a child process is about to be called. */
  calling: [resource: Resource, subject: object, method: 'write' | 'end' | 'destroy' | 'kill', args: readonly unknown[]];
  piping: [source: object, target: object];
  /** This method has returned. Only with `--instances`. */
  chunkAdded: [stream: object, method: 'write' | 'push'];
  /** A write has filled a stream to about its mark, as that of a writer does who respects back-pressure. */
  filled: [resource: Resource];
  /** A write has left a buffer far above its mark. This is also published at level `watch`. */
  overfilled: [resource: Resource | undefined, buffer: object, fill: Fill];
  /** It is the result of `tee` or `pipeThrough`. Nothing tells when other web streams are constructed. */
  webStreamCreated: [stream: object, method: 'tee' | 'pipeThrough'];
  webStreamUsed: [stream: object, step: ThingStep, detail?: string];
  /** The transform stream with this readable side has got a writer. */
  webTransformFed: [readable: object];

  /** An HTTP server has received the header of a request. */
  requestReceived: [handle: object, exchange: Exchange, timeNs: number];
  responseSent: [exchange: Exchange];
  /** A method of a response, or of a request of node:http, is about to be called. `header` stands for all that set headers. */
  responding: [message: { readonly finished: boolean }, method: 'write' | 'end' | 'header', data: unknown];
  /** A server of HTTP/2 has received the header of a request. */
  streamRequestReceived: [exchange: StreamExchange, timeNs: number];
  /** The program's call sends the header of the response. */
  streamResponding: [exchange: StreamExchange];
  streamClosed: [exchange: StreamExchange];
  callCreated: [call: HttpCall];
  /** It has got a connection. Only undici gives the text of its header. */
  callSent: [call: HttpCall, header: unknown];
  /** Its request was the last headers of HTTP/2 that were sent. */
  callOnStream: [call: HttpCall];
  /** The header of a response has been parsed. undici also reports those with a status below 200. */
  callResponded: [call: HttpCall, rawHeaders?: readonly unknown[]];
  /** A part of the body of a response has been parsed. Only undici reports it, from Node.js 24. */
  callChunk: [call: HttpCall];
  /** `error` is undefined if the last byte of the response has been parsed. */
  callEnded: [call: HttpCall, error?: unknown];
  /** The next socket that connects is one of undici. */
  undiciConnecting: [];
  undiciConnected: [socket: object, host: string];
  webSocketOpened: [localHost: unknown, localPort: unknown];
  /** The listeners of its event `open` are about to run. `url` has the query string. */
  webSocketOpening: [webSocket: object, side: 'server' | 'client', url: string, protocol: unknown];
  /** `accept`: the value of the header `Sec-WebSocket-Accept`, which both ends know. */
  webSocketAccepted: [webSocket: object, accept: string | undefined];
  /** `isLast`: false if further fragments of the message follow. */
  webSocketSending: [webSocket: object, data: unknown, isLast: boolean];
  /** The listeners are about to get a message. `listener`: the first one; undefined if there is none, and null if it is unknown. */
  webSocketReceiving: [webSocket: object, data: unknown, listener: unknown];
  /** They have returned without an error. */
  webSocketReceived: [];

  listenCalled: [server: object, options: unknown];
  listenFailed: [server: object, error: unknown];
  serverListening: [server: object];
  socketConnecting: [socket: object];
  /** A socket is about to pass a chunk, or a list of chunks, to its handle. It does that again if it is still connecting. */
  socketWriting: [socket: object, isList: boolean, data: unknown, encoding: unknown];
  handleWriting: [handle: object, method: WriteMethod, data: unknown, areBuffers: boolean];
  handleOpened: [handle: object, descriptor: number];
  /** The call that connects a Unix socket has returned. */
  pipeConnected: [handle: object, path: string, calledNs: number];
  /** The handle of a socket, pipe or server is about to be closed. */
  handleClosing: [handle: object];
  /** It is about to be closed, reset or shut down. */
  handleEnding: [handle: object];

  /** `Socket.send` is called with these arguments. The datagram leaves when its address has been looked up. */
  datagramSending: [args: readonly unknown[]];
  /** `peer` is undefined if the socket is connected. */
  datagramSent: [handle: object, timeNs: number, buffers: readonly Uint8Array[], peer: Address | undefined];
  datagramReceived: [handle: object, bytes: number, peer: Address];
  datagramBound: [handle: object];

  /** An HTTP/2 session takes over this handle of a socket. */
  http2Consuming: [handle: object];
  http2StreamCreated: [handle: object, asyncId: number];
  /** `stream` is the `Http2Stream`, not its handle. */
  http2Headers: [stream: object, headers: unknown, mark: HttpMark];
  /** The program has made a request that waits for its session to connect. */
  http2RequestPutOff: [stream: object];
  http2TrailersSending: [handle: object];
  http2StreamDestroying: [handle: object];

  portCreated: [port: object];
  /** This comes before the listeners of the program. `transferred` has the ports of the message, in the order of its transfer list. */
  portReceiving: [port: object, transferred: readonly object[], message: unknown];
  /** The port that is receiving has no endpoint. */
  unrecordedMessage: [port: object, message: unknown];
  portClosed: [port: object];
  messageChannelCreated: [channel: MessageChannel];
  broadcastChannelCreated: [channel: BroadcastChannel];
  /** A port or a broadcast channel is about to post a message. A listener returns true to get `posted`. */
  posting: [sender: object, isBroadcast: boolean, message: unknown];
  /** `isSent` is false if the call has thrown, for example because a value can't be cloned. */
  posted: [sender: object, isBroadcast: boolean, args: readonly unknown[], calledNs: number, isSent: boolean];
  /** `receiveMessageOnPort` or `structuredClone` is called, so the ports that are created next are copies. */
  copying: [];
  /** `receiveMessageOnPort` has returned a message of this port or broadcast channel. */
  messageTaken: [receiver: object, message: unknown];
  sharedBufferCreated: [buffer: SharedArrayBuffer];
  /** It is in a message of this thread, or in `workerData`. */
  sharedBufferPassed: [buffer: SharedArrayBuffer];
  cloned: [options: unknown];
  portMoved: [original: object, copy: object];

  /** A call opens a file, reads or writes a whole one, renames one to this absolute path, removes it, or lists it. A listener returns true to learn of the end. */
  fileAccessing: [path: string, mode: FileMode];
  /** The file is being closed, or the call has succeeded. */
  fileAccessed: [path: string, mode: FileMode];

  consoleWriting: [text: unknown, stream: 'stdout' | 'stderr'];
  /** Other code than the console has written a chunk, or is about to. */
  outputWritten: [stream: 'stdout' | 'stderr', chunk: unknown, encoding: unknown];

  /** The program ends the thread with `process.exit`, although that may have had more to do. */
  exitCalled: [];
  abortCalled: [];
  /** These three come before the program's listeners. A rejection without a listener is an uncaught exception. */
  uncaughtException: [error: unknown, isRejection: boolean];
  unhandledRejection: [reason: unknown, promise: unknown];
  rejectionHandled: [promise: unknown];
  /** The `process` of the main thread is about to get a listener. */
  processListening: [event: unknown];
  /** Only a signal that has a listener is reported. */
  signalReceived: [name: string];

  workerCreated: [worker: Worker, options: unknown];
  /** Before a child process starts, with its environment as `name=value` pairs. */
  childStarting: [pairs: readonly string[]];
  /** Node.js drops such a message before it reaches a port. */
  postedToEndedWorker: [worker: object, message: unknown];
  /** Unlike `workerCreated`, this includes the thread of module hooks. It is published only in a run that takes heap snapshots. */
  threadConstructed: [worker: Worker];
  /** A child process has got its pid. */
  childSpawned: [child: ChildProcess, pid: number];
  /** The IPC channel to a child or to the parent. `pid` is that of the child. */
  channelOpened: [handle: object, pid: number, isParent: boolean];
  /** `owner` emits the messages: a child process, or `process`. */
  channelRead: [handle: object, owner: object];

  /** A TCP connection is about to be closed, reset or shut down. `key`: see `tcpIdentity`. */
  connectionEnding: [handle: object, key: string];
  /** The same happens to a TCP handle that has not connected. */
  attemptEnding: [handle: object];
  /** An outgoing call has got its record at level `full`. */
  callStarted: [];
  /** An outgoing call with a record has ended at level `full`. */
  recordedCallEnded: [call: HttpCall, callNs: number];
}

const topics: { [Name in keyof Events]?: Topic<Events[Name]> } = createObject(null);

/** Code that publishes often keeps the result. */
export function topicOf<Name extends keyof Events>(name: Name): Topic<Events[Name]> {
  topics[name] ??= new Topic() as never;
  return topics[name]!;
}
