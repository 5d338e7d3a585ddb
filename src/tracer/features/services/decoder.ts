// What the decoders of all protocols have in common.

import type { LinkKind, LinkRole } from '../../../model/kinds/linkKinds.ts';
import type { CommandRole } from '../../../model/kinds/serviceKinds.ts';
import { apply } from '../../base/intrinsics.ts';
import type { ContentTools, Draft } from './content/draft.ts';

export interface Statement {
  /** Such as `UPDATE stock`. Never contains a literal, a key or a value. */
  readonly name: string;
  readonly role: CommandRole;
}

export const connect: Statement = { name: 'connect', role: 'connect' };
/** For a command that has no known verb, which may be any text. */
export const unnamed: Statement = { name: 'command', role: 'other' };

/** The server answers the commands of a connection in their order. */
export interface Conversation {
  /** Without them, no contents are read. */
  readonly contents?: ContentTools | undefined;
  /** `statement`: null for the housekeeping of a client, which is not recorded. The decoder fills `content` until the answer. */
  sent(statement: Statement | null, content?: Draft): void;
  /** A command that asks for no answer, and is none of those that the other methods count. */
  sentOneWay?(statement: Statement | null): void;
  /** The oldest command has its answer. `error`: a code, never a text of the server; empty if it succeeded, and null if that can't be read. */
  answered(error: string | null, isInTransaction: boolean, rows: number): void;
  /** The client no longer waits for the oldest command, which has probably asked for no answer. */
  abandoned(): void;
  /** The oldest command has failed, but its answer is not complete. */
  failing(): void;
  /** `offset`: of the last byte of a message, in the direction of its role. `parts`: what identifies it at both ends. */
  link(link: LinkKind, role: LinkRole, offset: number, parts: readonly string[]): void;
}

/** Both methods throw as soon as they are not sure which command the bytes belong to, and keep no reference to them. */
export interface Decoder {
  /** Whether the pending commands certainly wait for their answers. Within an answer, a decoder may have missed its end. */
  readonly isBetweenAnswers: boolean;
  written(bytes: Buffer, length: number): void;
  read(bytes: Buffer, length: number): void;
}

const stop = new Error('unknown bytes');

/** Whether a decoder has thrown because of its bytes. Any other error is a fault of the decoder. */
export function isCausedByBytes(error: unknown): boolean {
  return error === stop;
}

/** Ends the decoding of the connection unless the condition holds. */
export function expect(condition: boolean): asserts condition {
  if (!condition) throw stop;
}

const { latin1Slice } = Buffer.prototype as unknown as { latin1Slice(start: number, end: number): string };

export function textOf(bytes: Buffer, start: number, end: number): string {
  if (!(start < end)) return '';
  expect(start >= 0 && end <= bytes.length);
  return apply(latin1Slice, bytes, [start, end]);
}

/** The position of the next zero byte; `end` if there is none. */
export function endOfText(bytes: Buffer, start: number, end: number): number {
  let at = start;
  while (at < end && bytes[at] !== 0) at++;
  return at;
}

/** A queue whose methods take constant time, and that uses none of those of arrays. */
export class Queue<Item> {
  #head: Link<Item> | undefined;
  #tail: Link<Item> | undefined;

  get first(): Item | undefined {
    return this.#head?.item;
  }

  get last(): Item | undefined {
    return this.#head && this.#tail!.item;
  }

  add(item: Item): void {
    const link = { item, next: undefined };
    if (this.#head === undefined) this.#head = link;
    else this.#tail!.next = link;
    this.#tail = link;
  }

  take(): Item | undefined {
    const head = this.#head;
    this.#head = head?.next;
    return head?.item;
  }

  /** Visits the oldest items, until `visit` returns false. */
  visit(visit: (item: Item) => boolean): void {
    for (let link = this.#head; link !== undefined && visit(link.item);) link = link.next;
  }
}

interface Link<Item> {
  readonly item: Item;
  next: Link<Item> | undefined;
}
