// The kinds of handles that can keep a thread running.
// The position of a kind is its code in tables and files, so only append. Those that own others, as a worker owns ports, come first.

export const handleKinds = [
  'server',
  'worker',
  'child',
  'watcher',
  'stdin',
  'socket',
  'port',
  'interval',
  'timeout',
  'connection',
] as const;

/** `connection`: a socket that a server has accepted. */
export type HandleKind = (typeof handleKinds)[number];

/** The streams whose output an exit can cut off. Only append. */
export const cutStreams = ['ipc', 'stdout', 'stderr', 'socket'] as const;
export type CutStream = (typeof cutStreams)[number];
