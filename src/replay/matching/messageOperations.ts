// The sends and receives of one thread and its endpoints: the input of message matching, and its result.

import type { LinkKind, LinkRole, MessageBasis } from '../../model/kinds/linkKinds.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { HandoffFact } from '../../model/trace/handoffs.ts';
import type { HttpMark, Transport, UnmatchedReason } from '../../model/vocabulary.ts';
import type { ResponseFacts } from '../../model/wire/responses.ts';
import type { IdsByRow } from '../rows/idsByRow.ts';
import type { NamedPart, SendName } from './sendNames.ts';

/** One end of a channel, as seen by one thread. The id of an endpoint is its index + 1. */
export interface MessageEndpoint {
  readonly transport: Transport;
  /** The last recorded key, or empty if unknown. For the keys of each transport, see docs/format.md. */
  readonly key: string;
  /** Time of the last record before the endpoint was opened. */
  readonly openedNs: number;
  /** Null if the endpoint was not closed, or if this was not recorded. */
  readonly closedNs: number | null;
  /** Number of messages, including those in gaps. */
  readonly sent: number;
  readonly received: number;
  /** The known HTTP messages in the stream. `offset` counts bytes in the direction of the `mark`. */
  readonly http: readonly HttpName[];
  /** Undefined if it is not a socket, or if this was not recorded. */
  readonly opening?: Opening | undefined;
  /** Equal at both ends of a TLS connection, whatever relays it. */
  readonly session?: number;
  /** Whether the thread ended within its last `postMessage`. Only a receive shows that the message has left. */
  readonly isLastSendUnsure?: boolean;
}

/** The event with which one side opened a connection: the creation of a client's request, or the start of a server's callback. */
export interface Opening {
  readonly kind: 'connect' | 'accept';
  readonly event: number;
  readonly timeNs: number;
}

/** The events of both sides of a connection. */
export interface MatchedAccept {
  readonly transport: Transport;
  readonly connect: number;
  readonly accept: number;
}

export interface HttpName extends ResponseFacts {
  readonly mark: HttpMark;
  readonly offset: number;
}

export const operationCode = { send: 0, receive: 1, write: 2, read: 3 } as const;
export type MessageOperationKind = keyof typeof operationCode;

/** The sends and receives of a thread as columns, with one row each. */
interface MessageOperations {
  readonly length: number;
  /** Code in {@link operationCode}. */
  readonly kind: Uint8Array;
  readonly timeNs: Float64Array;
  /** Endpoint id. */
  readonly endpoint: Uint32Array;
  /** Index of the event in the thread. Matching does not use it. */
  readonly event: Uint32Array;
  /** For a write or read: offset of the first byte in the stream. */
  readonly start: Float64Array;
  /** Size in bytes. For other uses, such as the duration of a broadcast's send, see `Records.send`. */
  readonly bytes: Float64Array;
  /** Number of earlier messages of the endpoint in the same direction, including those in gaps. */
  readonly ordinal: Uint32Array;
  /** By row: ids of the endpoints that were transferred with the message; 0 for an unknown one. */
  readonly moved: Pick<IdsByRow, 'get'>;
  /** By row: the name of the message that ends with a send or write. Missing if it has none. */
  readonly names: readonly (SendName | undefined)[];
  /** By row: the named messages that end within a write, in order. */
  readonly parts: ReadonlyMap<number, readonly NamedPart[]>;
}

/** See `Links.record` in the tracer. */
export interface RecordedLink {
  readonly link: LinkKind;
  readonly role: LinkRole;
  /** Index in `endpoints`. */
  readonly index: number;
  readonly offset: number;
  readonly key: number;
  readonly name: string;
  readonly timeNs: number;
  /** The row of a take that has a receive of its own, because an event has only one cause; otherwise −1. */
  readonly ownRow: number;
  /** Has the fields of `--message-fields`. */
  readonly own?: SendName | undefined;
}

export interface ThreadMessages {
  readonly pid: number;
  /** Index of the process. Unlike the pid, it is unique in a run. */
  readonly process: number;
  /** Indexes in a merged trace. Pids, pipes and IPC channels have a meaning only in a run, and loopback addresses only on a machine. */
  readonly run?: number;
  readonly machine?: number;
  readonly threadId: number;
  /** See `Thread.complete`. */
  readonly complete: boolean;
  /** Set if it has been at level `watch`, which records only some reads of streams. */
  readonly hasWatched?: boolean;
  /** See `ThreadHeader.clockErrorNs`. */
  readonly clockErrorNs: number;
  /** Set only in a simulated run: right before each datagram that it receives, how long ago that was sent. */
  readonly stamps?: readonly { readonly timeNs: number; readonly ageNs: number }[];
  /** Time of its last record. */
  readonly endedNs: number;
  /** See `ThreadPart.goneNs`. */
  readonly goneNs?: number | undefined;
  readonly endpoints: readonly MessageEndpoint[];
  readonly operations: MessageOperations;
  readonly links?: readonly RecordedLink[];
  /** In the order of their records, each with the row of its send or receive; −1 if it has none. */
  readonly handoffs?: ReadonlyMap<HandoffFact, number>;
  /** See `Thread.gaps`. */
  readonly gaps?: readonly TimeRange[];
}

/** A message with its rows in {@link MessageOperations} and the indexes of the threads. All are -1 for a side that is unknown. */
export interface MatchedMessage {
  readonly transport: Transport;
  readonly sendThread: number;
  readonly sendRow: number;
  readonly receiveThread: number;
  readonly receiveRow: number;
  /** Null if unknown. */
  readonly bytes: number | null;
  /** For example `GET /path`, `requestVote` or the name of a broadcast channel; may be empty. */
  readonly name: string;
  /** What the sender has recorded. `name` has its text, except in HTTP. */
  readonly own?: SendName | undefined;
  /** Of an HTTP response. */
  readonly status?: number | undefined;
  /** Why a side is unknown; `none` if the message is matched. */
  readonly reason: UnmatchedReason;
  /** Address or description of the peer; empty if unknown. */
  readonly peer: string;
  /** See `MessageTable.serverPort`. */
  readonly serverPort: number;
  /** Default: `connection`. */
  readonly basis?: MessageBasis;
}
