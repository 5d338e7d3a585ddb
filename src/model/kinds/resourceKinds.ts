// What the async resource of a task is, as far as an analysis depends on it. The position of a name is its code in tables.

export const resourceKinds = [
  'none', // the task is a function, a reaction or a listener
  'unknown', // it was created in a gap, or at level `watch`
  'other',
  'file request',
  'dns lookup',
  'crypto request',
  'zlib',
  'watcher',
  'server',
  'tcp connect',
  'tcp socket',
  'pipe',
  'stream write',
  'end of stream',
  'http request', // as a server receives it
  'http', // a response, or a session or stream of HTTP/2
  'child process',
  'worker',
  'port',
  'signal',
  'terminal',
  'scope', // an `AsyncResource` of a library, which passes a context on
] as const;

export type ResourceKind = (typeof resourceKinds)[number];

/** Whether it is a request to the libuv thread pool. zlib streams use the pool too, but it is not recorded when. */
export function isPoolWork(resource: ResourceKind): boolean {
  return resource === 'file request' || resource === 'dns lookup' || resource === 'crypto request';
}
