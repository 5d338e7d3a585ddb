// The types of Node's async resources whose callbacks are scheduled. All others run when they arrive.

import type { StepKind } from '../../model/schedule/stepKinds.ts';

export interface ResourceType {
  /** The kind of its callbacks, except for the close callback. */
  readonly kind: StepKind;
  /**
   * What causes them. `pool`: the thread pool. `external`: another process or thread. `connect` and `write`: a request on a
   * stream. `peer`: a socket or port in this thread or another. `self`: nothing that takes time.
   */
  readonly source: 'pool' | 'external' | 'connect' | 'write' | 'peer' | 'self';
}

const job: ResourceType = { kind: 'completion', source: 'pool' };

const types: Readonly<Record<string, ResourceType>> = {
  FSREQCALLBACK: job,
  GETADDRINFOREQWRAP: job,
  GETNAMEINFOREQWRAP: job,
  ZLIB: job,
  QUERYWRAP: { kind: 'completion', source: 'external' },
  TCPWRAP: { kind: 'data', source: 'peer' },
  PIPEWRAP: { kind: 'data', source: 'peer' },
  TLSWRAP: { kind: 'data', source: 'external' },
  UDPWRAP: { kind: 'data', source: 'external' },
  TCPSERVERWRAP: { kind: 'connection', source: 'self' },
  PIPESERVERWRAP: { kind: 'connection', source: 'self' },
  TCPCONNECTWRAP: { kind: 'completion', source: 'connect' },
  PIPECONNECTWRAP: { kind: 'completion', source: 'connect' },
  WRITEWRAP: { kind: 'notification', source: 'write' },
  SHUTDOWNWRAP: { kind: 'notification', source: 'write' },
  MESSAGEPORT: { kind: 'message', source: 'peer' },
  SIGNALWRAP: { kind: 'notification', source: 'self' },
  FSEVENTWRAP: { kind: 'change', source: 'external' },
  STATWATCHER: { kind: 'change', source: 'external' },
  PROCESSWRAP: { kind: 'exit', source: 'external' },
  WORKER: { kind: 'exit', source: 'external' },
};

/** Types that are not scheduled, and whose work in native code takes real time. */
const nativeWork = /^(HTTP2SESSION|QUIC_|DTLS_|LOCKS)/;

/** The jobs of `node:crypto` end in REQUEST. */
export function findResourceType(type: string): ResourceType | undefined {
  if (Object.hasOwn(types, type)) return types[type];
  return /^[A-Z\d]+REQUEST$/.test(type) && type !== 'HTTPCLIENTREQUEST' ? job : undefined;
}

export function needsRealTime(type: string): boolean {
  return nativeWork.test(type);
}
