// The interfaces that the recording of messages depends on.

import type { FieldsOf } from '../../../model/facts/observations.ts';
import { codeOf, type Transport, transports } from '../../../model/vocabulary.ts';
import type { Records } from '../../../model/wire/records.ts';

type MessageRecords = Pick<
  Records,
  'endpointKey' | 'endpointHandle' | 'endpointClosed' | 'send' | 'receive' | 'write' | 'read' | 'http' | 'asyncCancel'
>;

export interface MessageRecorder {
  observe<Kind extends 'tlsSession' | `message${'Name' | 'Ahead' | 'Field'}`>(
    kind: Kind,
    site: number,
    fields: FieldsOf<Kind>,
    keepsTime: boolean,
  ): void;
  /** Returns the id of a string. */
  intern(text: string): number;
  /** False at level `watch`. */
  readonly hasFullDetail: boolean;
  /** True while the tracer itself works on the program's thread. */
  readonly isSuppressed: boolean;
  /** `time`: its last reading. */
  readonly clock: { readonly time: number };
  /** Reads the clock. */
  now(): number;
  /** Returns the writer with space reserved for one record. `textUnits`: the length of its texts in UTF-16 units. */
  begin(textUnits?: number): MessageRecords;
  /** Defines an endpoint of a channel. @returns its id */
  endpoint(transport: number, key: string): number;
  /** Records a sentence about something that is missing from the trace. */
  note(text: string): void;
  /** See the observation `messageName`. */
  nameMessage(name: string, end: number): void;
  /** See the observation `messageAhead`. */
  announceMessage(endpoint: number, name: string): void;
  /** Writes out what is buffered. */
  flush(): void;
}

/** Records which shared memory is sent to other threads. */
export interface SharedMemoryTracker {
  /** To be called with the value of a message just before its `send` record is written. */
  sending(value: unknown): void;
  /** To be called with the `workerData` of a new worker. */
  startingWorker(threadId: number, value: unknown): void;
}

/** The endpoints that move with a message that transfers no port. */
export const noPorts: readonly number[] = [];

export function defineEndpoint(recorder: MessageRecorder, transport: Transport, key: string): number {
  return recorder.endpoint(codeOf(transports, transport), key);
}
