// Checks the private parts of Node.js that the tracer uses, so that the trace says what a changed part has kept it from recording.

import { bindingWithoutWarning } from '../base/bindingWithoutWarning.ts';
import { checkShape } from '../base/checkShape.ts';
import { guarded, subscribe } from '../base/guard.ts';
import { createObject } from '../base/intrinsics.ts';
import { tracerParts } from '../base/privateParts.ts';
import { dataProperty } from '../base/properties.ts';
import type { Feature, Listening, Tracer } from './feature.ts';

type Owner = keyof typeof tracerParts;

const name = 'the private parts of Node';
const streamTypes = ['Readable', 'Writable', 'Transform'] as const;
const checked: Partial<Record<Owner, true>> = createObject(null);

export const shapes: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    checkAtStart(tracer);
    return checkAtFirstUse(tracer);
  },
};

/** Checks only the first object of each kind. */
export function checkOnce(owner: Owner, object: unknown): void {
  if (checked[owner]) return;
  checked[owner] = true;
  guarded(tracerParts[owner][0], checkShape, owner, object, tracerParts[owner][1]);
}

/** These objects exist already, or take no async id and load no module. */
function checkAtStart({ flushTimer }: Tracer): void {
  const hooks = process.getBuiltinModule('node:async_hooks');
  checkOnce('process', process);
  checkOnce('Module', process.getBuiltinModule('node:module'));
  checkOnce('console', console);
  checkOnce('Timeout', flushTimer);
  checkOnce('AsyncHook', hooks.createHook({}));
  checkOnce('AsyncLocalStorage', hooks.AsyncLocalStorage);
  checkOnce('PerformanceObserver', process.getBuiltinModule('node:perf_hooks').PerformanceObserver);
  checkOnce('EventEmitter', process);
  checkOnce('EventTarget', new EventTarget());
  checkOnce('MessagePort', MessagePort);
  // The permission model forbids the bindings.
  for (const binding of ['fs', 'process_wrap', 'spawn_sync'] as const) {
    const owner = `binding ${binding}` as const;
    guarded(tracerParts[owner][0], () => checkOnce(owner, bindingWithoutWarning(binding)));
  }
}

function checkAtFirstUse({ resources }: Tracer): Listening {
  // An agent that reuses a socket reports it again, within a wrapper. In a closer look, that can be the first one.
  resources.onInit(name, ['TCPWRAP'], (_asyncId, _type, handle) => checkOnce('TCP handle', dataProperty(handle, 'handle') ?? handle));
  resources.onInit(name, ['UDPWRAP'], (_asyncId, _type, handle) => checkOnce('UDP handle', handle));
  resources.onInit(name, ['HTTP2SESSION'], (_asyncId, _type, handle) => checkOnce('HTTP/2 session handle', handle));
  resources.onInit(name, ['Test'], (_asyncId, _type, test) => 'postRun' in test && checkOnce('Test of node:test', test));
  subscribe(name, 'udp.socket', ({ socket }) => checkOnce('dgram.Socket', socket));
  const streams = process.getBuiltinModule('node:stream');
  const checkStream = (stream: object): void => {
    for (const type of streamTypes) if (!checked[type] && stream instanceof streams[type]) checkOnce(type, stream);
  };
  return {
    // Writes are too frequent, and each stream is ended or destroyed.
    calling: (_resource, subject, method) => method !== 'write' && checkStream(subject),
    broadcastChannelCreated: (channel) => checkOnce('BroadcastChannel', channel),
    workerCreated: (worker) => checkOnce('Worker', worker),
    childSpawned: (child) => checkOnce('ChildProcess', child),
    socketConnecting: (socket) => checkOnce('Socket', socket),
    serverListening: (server) => checkOnce('Server', server),
    requestReceived(_handle, { socket, response }) {
      checkOnce('Socket', socket);
      checkOnce('ServerResponse', response);
    },
    callCreated({ client, request }) {
      if (client === 'node:http') checkOnce('ClientRequest', request);
    },
    undiciConnected: (socket) => checkOnce('socket of fetch', socket),
    http2StreamCreated: (handle) => checkOnce('HTTP/2 stream handle', handle),
    http2Headers: (stream) => checkOnce('Http2Stream', stream),
  };
}
