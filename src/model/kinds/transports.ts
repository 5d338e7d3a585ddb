// The transports of messages, and what differs between them.
// The position of a row is its code in tables and files, so only append.

/** How sends are matched with receives. It also determines the format of an endpoint's key: see docs/format.md. */
export type Matching =
  'ports' | 'broadcasts' | 'datagrams' | 'tcpSockets' | 'ipcChannels' | 'unixSockets' | 'pipes' | 'sharedMemory' | 'handoffs' | 'imported';

interface TransportTraits {
  /** The name that users see, in English. It is the key of the translations. */
  readonly label: string;
  readonly matching: Matching;
}

const rows = {
  messagePort: { label: 'MessagePort', matching: 'ports' },
  /** Between a Worker and its creator: worker.postMessage and parentPort. */
  worker: { label: 'worker', matching: 'ports' },
  broadcastChannel: { label: 'BroadcastChannel', matching: 'broadcasts' },
  ipc: { label: 'IPC', matching: 'ipcChannels' },
  /** Node's internal messages on the IPC channel of a child process: cluster, handle passing. */
  ipcInternal: { label: 'internal IPC', matching: 'ipcChannels' },
  tcp: { label: 'TCP', matching: 'tcpSockets' },
  http: { label: 'HTTP', matching: 'tcpSockets' },
  unix: { label: 'Unix socket', matching: 'unixSockets' },
  pipe: { label: 'pipe', matching: 'pipes' },
  udp: { label: 'UDP', matching: 'datagrams' },
  atomics: { label: 'Atomics', matching: 'sharedMemory' },
  /** Offsets count decrypted bytes. */
  tls: { label: 'TLS', matching: 'tcpSockets' },
  /** One stream of a connection: a request and its response. */
  http2: { label: 'HTTP/2', matching: 'tcpSockets' },
  /** Data on a connection after its upgrade from HTTP. */
  websocket: { label: 'WebSocket', matching: 'tcpSockets' },
  /** stdin, stdout and stderr of a worker, if its creator requested them. */
  workerStdio: { label: 'worker stdio', matching: 'ports' },
  /** postMessageToThread, between any two threads of a process. */
  workerMessage: { label: 'postMessageToThread', matching: 'ports' },
  /** From the file of another tool. */
  imported: { label: 'imported', matching: 'imported' },
  /** From the release of a lock of `navigator.locks` to a request of another thread that has waited for it. */
  webLock: { label: 'Web Lock', matching: 'sharedMemory' },
  /** From the call that gives a job or a message to a broker, to the start of its handler. */
  broker: { label: 'broker', matching: 'handoffs' },
} as const;

export const transportTraits: Readonly<Record<keyof typeof rows, TransportTraits>> = rows;

/** Those of messages that can't come from outside of the program. */
export const localMatchings: ReadonlySet<Matching> = new Set(['ports', 'broadcasts', 'ipcChannels', 'pipes', 'sharedMemory']);
