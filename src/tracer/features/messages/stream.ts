// What has been recorded of the bytes of one socket or pipe.

import type { Transport } from '../../../model/vocabulary.ts';
import type { Framing, WriteFormat } from './names/framings.ts';

/** Node's internal handle of a socket or pipe. */
export interface StreamHandle {
  readonly bytesRead: number;
  readonly bytesWritten: number;
  readonly fd?: number;
  /** Of a TLS handle: that of its socket. */
  readonly _parent?: Partial<StreamHandle> | null;
  getAsyncId(): number;
}

export interface Identity {
  readonly transport: Transport;
  readonly key: string;
}

export class Stream {
  readonly handle: StreamHandle;
  /** It is undefined if the identity does not follow from the handle. */
  kind: 'tcp' | 'tls' | 'pipe' | undefined;
  /** The endpoint's id; 0 until the stream is identified. */
  endpoint = 0;
  /** The endpoint of Node's internal messages on an IPC channel; 0 until there is one. */
  internalEndpoint = 0;
  /** Null until it is known. */
  identity: Identity | null = null;
  /** Whether it is a TLS connection whose session has yet to be recorded. */
  lacksSession = false;
  /** The number of bytes read, according to the records written so far. */
  read = 0;
  /** The value of `RecordedResources.interruptions` for which `read` is valid; -1 if there is none. */
  interruptions = -1;
  /** The HTTP message to which the last write belonged. */
  httpMessage: object | undefined;
  /** Whether the name of the response to `httpMessage` has been recorded. */
  isResponseNamed = false;
  /** The offset of the first byte read after `httpMessage` started. */
  responseStart = 0;
  /** Finds the messages in its writes. Undefined before the first one. */
  framing: Framing | WriteFormat | undefined;
  /** The offset up to which `framing` has seen the bytes. */
  namedUntil = 0;
  /** It is called at the start of the next callback of the handle, and only once. */
  beforeCallback: (() => void) | undefined;
  /** Async ids whose callbacks are observed. */
  readonly watched: number[] = [];

  constructor(handle: StreamHandle) {
    this.handle = handle;
  }
}
