// Maps Node's types of async resources, such as `TCPCONNECTWRAP`, to task kinds and readable names.

import type { ResourceKind } from '../../model/kinds/resourceKinds.ts';
import type { TaskKind } from '../../model/vocabulary.ts';

export interface ResourceType {
  readonly kind: TaskKind;
  readonly name: string;
  readonly resource: ResourceKind;
  /**
   * `queued`: ready as soon as it is created; `operation`: has one callback, later; `handle`: becomes a task only when its first callback
   * runs; `listener`: a server, which waits for connections until it is closed.
   */
  readonly life: 'queued' | 'operation' | 'handle' | 'listener';
  /** Whether its callbacks can run synchronously within other callbacks. Most callbacks of Node.js start on an empty stack. */
  readonly nests: boolean;
}

const known: Readonly<Record<string, ResourceType>> = {
  Timeout: { kind: 'timer', name: 'timer', resource: 'other', life: 'operation', nests: false },
  // Node.js clears the timeouts of its sockets in a way that has no record, so one counts only when it fires.
  InternalTimeout: { kind: 'timer', name: 'timer', resource: 'other', life: 'handle', nests: false },
  Immediate: { kind: 'immediate', name: 'setImmediate', resource: 'other', life: 'queued', nests: false },
  TickObject: { kind: 'tick', name: 'process.nextTick', resource: 'other', life: 'queued', nests: false },
  Microtask: { kind: 'microtask', name: 'queueMicrotask', resource: 'other', life: 'queued', nests: false },
  TCPSERVERWRAP: { kind: 'io', name: 'tcp server', resource: 'server', life: 'listener', nests: false },
  PIPESERVERWRAP: { kind: 'io', name: 'pipe server', resource: 'server', life: 'listener', nests: false },
};

const names: Readonly<Record<string, readonly [name: string, resource?: ResourceKind]>> = {
  '': ['callback', 'unknown'],
  FSREQCALLBACK: ['fs', 'file request'],
  FSREQPROMISE: ['fs', 'file request'],
  FILEHANDLE: ['file'],
  FILEHANDLECLOSEREQ: ['file close', 'file request'],
  FSEVENTWRAP: ['fs.watch', 'watcher'],
  STATWATCHER: ['fs.watchFile', 'watcher'],
  DIRHANDLE: ['fs directory'],
  GETADDRINFOREQWRAP: ['dns lookup', 'dns lookup'],
  GETNAMEINFOREQWRAP: ['dns lookupService', 'dns lookup'],
  QUERYWRAP: ['dns query'],
  DNSCHANNEL: ['dns resolver'],
  TCPWRAP: ['tcp socket', 'tcp socket'],
  TCPCONNECTWRAP: ['tcp connect', 'tcp connect'],
  PIPEWRAP: ['pipe', 'pipe'],
  PIPECONNECTWRAP: ['pipe connect'],
  UDPWRAP: ['udp socket'],
  UDPSENDWRAP: ['udp send'],
  WRITEWRAP: ['stream write', 'stream write'],
  SHUTDOWNWRAP: ['stream end'],
  TLSWRAP: ['tls socket'],
  TTYWRAP: ['terminal', 'terminal'],
  SIGNALWRAP: ['signal', 'signal'],
  PROCESSWRAP: ['child process', 'child process'],
  WORKER: ['worker', 'worker'],
  MESSAGEPORT: ['message', 'port'],
  HTTPINCOMINGMESSAGE: ['http request', 'http request'],
  HTTPCLIENTREQUEST: ['http response', 'http'],
  HTTP2SESSION: ['http2 session', 'http'],
  HTTP2STREAM: ['http2 stream', 'http'],
  ZLIB: ['zlib', 'zlib'],
  RANDOMBYTESREQUEST: ['crypto random', 'crypto request'],
  PBKDF2REQUEST: ['crypto pbkdf2', 'crypto request'],
  SCRYPTREQUEST: ['crypto scrypt', 'crypto request'],
  KEYPAIRGENREQUEST: ['crypto key pair', 'crypto request'],
  HASHREQUEST: ['crypto hash', 'crypto request'],
  SIGNREQUEST: ['crypto sign', 'crypto request'],
  JSSTREAM: ['stream'],
  STREAM_END_OF_STREAM: ['stream.finished', 'end of stream'],
  UNDICI_POOL_QUEUED_REQUEST: ['undici_pool_queued_request', 'scope'],
  'bound-anonymous-fn': ['AsyncResource.bind'],
  ELDHISTOGRAM: ['event-loop monitor'],
};

const otherCrypto = /^(?:ARGON2|CHECKPRIME|CIPHER|DERIVEBITS|KEYEXPORT|KEYGEN|RANDOMPRIME|VERIFY)REQUEST$/;
const nesting = new Set(['HTTPINCOMINGMESSAGE', 'HTTPCLIENTREQUEST', 'JSSTREAM', 'TLSWRAP', 'HTTP2SESSION', 'HTTP2STREAM']);

const found = new Map<string, ResourceType>();

/** Returns the description of a type. Unknown types are `AsyncResource`s of libraries and keep their name. O(1). */
export function resourceType(type: string): ResourceType {
  let entry = found.get(type);
  if (entry === undefined) {
    entry = Object.hasOwn(known, type) ? known[type] : ioType(type);
    found.set(type, entry);
  }
  return entry;
}

function ioType(type: string): ResourceType {
  const isNodes = /^[A-Z0-9_]+$/.test(type);
  // HTTPCLIENTREQUEST also contains REQ, but has many callbacks.
  const isOperation = isNodes && !nesting.has(type) && /REQ|CONNECTWRAP|WRITEWRAP|SENDWRAP|SHUTDOWNWRAP|QUERYWRAP/.test(type);
  const [name, resource] = Object.hasOwn(names, type) ? names[type] : [isNodes ? type.toLowerCase() : type];
  return {
    kind: 'io',
    name,
    resource: resource ?? (otherCrypto.test(type) ? 'crypto request' : isNodes ? 'other' : 'scope'),
    life: isOperation ? 'operation' : 'handle',
    nests: !isNodes || nesting.has(type),
  };
}
