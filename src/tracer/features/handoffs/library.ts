// The shape in which each file of `libraries/` describes a library.

import type { HandoffKind } from '../../../model/kinds/handoffKinds.ts';
import type { Handoffs } from './handoffs.ts';

/** Packages whose code gets probes, which record through a `Context`. */
export interface DescribedCode<Context> {
  /** As users call it. */
  readonly name: string;
  /** By name: the first version that fits, and the first later one that does not. */
  readonly packages: Readonly<Record<string, readonly [from: string, below: string]>>;
  readonly points: readonly Point<Context>[];
}

export interface Library extends DescribedCode<Handoffs> {
  readonly kind: HandoffKind;
  /** Whether other records show its messages, as for a port or a stream of HTTP/2. */
  readonly hasOwnMessages?: boolean;
  /** Whether the user's functions take its messages with `await` or `for await`. */
  readonly hasTakers?: boolean;
}

/** A place in the code of a library, as `LibraryPlace` defines it, and what it means. Its patterns must match a whole text. */
export interface Point<Context = Handoffs> {
  /** Matches the end of a path, with slashes. */
  readonly file: RegExp;
  readonly inside?: RegExp;
  readonly call?: RegExp;
  readonly isAwaited?: boolean;
  readonly yields?: RegExp;
  /** Whether a version may lack it. */
  readonly isOptional?: boolean;
  readonly values?: string;
  /**
   * Runs when the function starts, or when the arguments of the call are known. Each point declares the types of both lists. Objects of
   * the library may be read directly, and those of the program only with `dataProperty`.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: most points don't observe the rest of their call
  start(context: Context, values: never, args: never): CallObserver | void;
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
  /** Whether programs also use such a channel only to store data. */
  readonly mayBeData?: boolean;
}

export interface Delivery {
  /** Several for a batch. */
  readonly items: readonly Item[];
  /** Of the job, if the channel does not say it. */
  readonly name?: string | undefined;
  /** The name of the activity, if it is not the channel. */
  readonly title?: string | undefined;
  /** From 1. */
  readonly attempt?: number | undefined;
  /** A name that competing consumers share, or the object of one that gets its own copy. */
  readonly subscriber?: string | object | undefined;
  /** The user's function. */
  readonly handler?: unknown;
  /** Under which `Handoffs.find` has it while it runs. */
  readonly key?: readonly [owner: object, id?: unknown];
  /** Whether the library tries again after this error. */
  willRetry?(error: unknown): boolean;
}
