// Maps Node's types of async resources, such as `TCPCONNECTWRAP`, to task kinds and readable names.

import type { TaskKind } from '../../model/vocabulary.ts';

export interface ResourceType {
  readonly kind: TaskKind;
  readonly name: string;
  /**
   * `queued`: ready as soon as it is created; `operation`: has one callback, later; `handle`: becomes a task only when its first callback
   * runs; `listener`: a server, which waits for connections until it is closed.
   */
  readonly life: 'queued' | 'operation' | 'handle' | 'listener';
  /** Whether its callbacks can run synchronously within other callbacks. Most callbacks of Node.js start on an empty stack. */
  readonly nests: boolean;
}

const known: Readonly<Record<string, ResourceType>> = {
  Timeout: { kind: 'timer', name: 'timer', life: 'operation', nests: false },
  Immediate: { kind: 'immediate', name: 'setImmediate', life: 'queued', nests: false },
  TickObject: { kind: 'tick', name: 'process.nextTick', life: 'queued', nests: false },
  Microtask: { kind: 'microtask', name: 'queueMicrotask', life: 'queued', nests: false },
  TCPSERVERWRAP: { kind: 'io', name: 'tcp server', life: 'listener', nests: false },
  PIPESERVERWRAP: { kind: 'io', name: 'pipe server', life: 'listener', nests: false },
};

const names: Readonly<Record<string, string>> = {
  FSREQCALLBACK: 'fs',
  FSREQPROMISE: 'fs',
  FILEHANDLE: 'file',
  FILEHANDLECLOSEREQ: 'file close',
  FSEVENTWRAP: 'fs.watch',
  STATWATCHER: 'fs.watchFile',
  DIRHANDLE: 'fs directory',
  GETADDRINFOREQWRAP: 'dns lookup',
  GETNAMEINFOREQWRAP: 'dns lookupService',
  QUERYWRAP: 'dns query',
  DNSCHANNEL: 'dns resolver',
  TCPWRAP: 'tcp socket',
  TCPCONNECTWRAP: 'tcp connect',
  PIPEWRAP: 'pipe',
  PIPECONNECTWRAP: 'pipe connect',
  UDPWRAP: 'udp socket',
  UDPSENDWRAP: 'udp send',
  WRITEWRAP: 'stream write',
  SHUTDOWNWRAP: 'stream end',
  TLSWRAP: 'tls socket',
  TTYWRAP: 'terminal',
  SIGNALWRAP: 'signal',
  PROCESSWRAP: 'child process',
  WORKER: 'worker',
  MESSAGEPORT: 'message',
  HTTPINCOMINGMESSAGE: 'http request',
  HTTPCLIENTREQUEST: 'http response',
  HTTP2SESSION: 'http2 session',
  HTTP2STREAM: 'http2 stream',
  ZLIB: 'zlib',
  RANDOMBYTESREQUEST: 'crypto random',
  PBKDF2REQUEST: 'crypto pbkdf2',
  SCRYPTREQUEST: 'crypto scrypt',
  KEYPAIRGENREQUEST: 'crypto key pair',
  HASHREQUEST: 'crypto hash',
  SIGNREQUEST: 'crypto sign',
  JSSTREAM: 'stream',
  STREAM_END_OF_STREAM: 'stream.finished',
  'bound-anonymous-fn': 'AsyncResource.bind',
  ELDHISTOGRAM: 'event-loop monitor',
};

const nesting = new Set(['HTTPINCOMINGMESSAGE', 'HTTPCLIENTREQUEST', 'JSSTREAM', 'TLSWRAP', 'HTTP2SESSION', 'HTTP2STREAM']);

const found = new Map<string, ResourceType>();

/** Returns the description of a type. Unknown types are `AsyncResource`s of libraries and keep their name. O(1). */
export function resourceType(type: string): ResourceType {
  let entry = found.get(type);
  if (entry === undefined) {
    entry = known[type] ?? ioType(type);
    found.set(type, entry);
  }
  return entry;
}

function ioType(type: string): ResourceType {
  const isNodes = /^[A-Z0-9_]+$/.test(type);
  // HTTPCLIENTREQUEST also contains REQ, but has many callbacks.
  const isOperation = isNodes && !nesting.has(type) && /REQ|CONNECTWRAP|WRITEWRAP|SENDWRAP|SHUTDOWNWRAP|QUERYWRAP/.test(type);
  return {
    kind: 'io',
    name: names[type] ?? (type === '' ? 'callback' : isNodes ? type.toLowerCase() : type),
    life: isOperation ? 'operation' : 'handle',
    nests: !isNodes || nesting.has(type),
  };
}
