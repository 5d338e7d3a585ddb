// What the description of a library says about its sends, its deliveries and the rest of a call.

import type { HandoffKind } from '../../../model/kinds/handoffKinds.ts';
import type { Retries } from '../../../model/schedule/retries.ts';

export interface LibraryTraits {
  /** As users call it. */
  readonly name: string;
  readonly kind: HandoffKind;
  /** Whether other records show its messages, as for a port or a stream of HTTP/2. */
  readonly hasOwnMessages?: boolean;
  /** Whether its channels can contain data, as a subject does. A name then has only the words that the program's source spells. */
  readonly hasDataInChannels?: boolean;
}

/** Gets the further steps of a call. Of the last three, at most one is called. */
export interface CallObserver {
  /** The call has returned, or has thrown. @returns what to wait for instead of its value; null to wait for nothing */
  returned?(value: unknown): unknown;
  /** With the value of the call, or of its promise. If the library does not await that, a primitive is undefined. */
  fulfilled?(value: never): void;
  rejected?(error: unknown): void;
  /** The result is unknown: a loop over a generator was left, or the promise is not native. */
  lost?(): void;
}

/** The parts of an id, which is unique on its channel. */
export type Id = readonly (string | number | Uint8Array)[];

/** What both ends know of a job, message or call. */
export interface Item {
  /** A queue, subject, topic, event or method. */
  readonly channel: string;
  /** What else must be equal at both ends, such as the prefix of a queue's keys. It is not shown. */
  readonly scope?: string | undefined;
  /** Tells equal channels and payloads of two servers apart. An id links without it. */
  readonly server?: string | undefined;
  readonly id?: Id | undefined;
  /** Its content, for a presumed link. Only a hash is recorded. */
  readonly payload?: Id | undefined;
}

export interface Outgoing extends Item {
  /** Of the job, if the channel does not say it. */
  readonly name?: string | undefined;
  readonly delayMs?: unknown;
  /** Whether it gets an id later. */
  readonly awaitsId?: boolean;
  /** Whether it can't start before other jobs have ended. */
  readonly waitsForOthers?: boolean;
  /** The key under which it replaces a job that still waits. */
  readonly replaces?: unknown;
  /** Only if its consumers can't see that limit. */
  readonly maxAttempts?: number | undefined;
  /** Whether no other send can get its id. Only such a send can be omitted under load without causing a wrong link. */
  readonly isUnique?: boolean;
  /** Whether programs also use such a channel only to store data. */
  readonly mayBeData?: boolean;
}

export interface Delivered extends Item {
  /** From 1; 0 if unknown. */
  readonly attempt: number;
}

export interface Delivery {
  /** Several for a batch. */
  readonly items: readonly Delivered[];
  /** Of the job, if the channel does not say it. */
  readonly name?: string | undefined;
  /** The name of the activity, if it is not the channel. */
  readonly title?: string | undefined;
  /** A name that competing consumers share, or the object of one that gets its own copy. */
  readonly subscriber?: string | object | undefined;
  /** The user's function. */
  readonly handler?: unknown;
  /** Under which `Handoffs.find` has it while it runs. */
  readonly key?: readonly [owner: object, id?: unknown];
  /** Whether it lasts until `Handling.settle`, because the library decides the outcome after the handler has ended. */
  readonly isSettledByLibrary?: boolean;
  /** Whether the handler is to acknowledge it. If it ends without having done so, the outcome is unknown. */
  lacksAck?(): boolean;
  /** Whether the library tries again after this error. */
  willRetry?(error: unknown): boolean;
  /** For `explore --retry`, which also needs a point with `callsHandler`. */
  findRetries?(): Retries;
}
