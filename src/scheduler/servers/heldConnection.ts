// One connection to a database. It divides the written bytes into commands, and lets a holder delay them, as a slow network would.

import type { Draft } from '../../tracer/features/services/content/draft.ts';
import type { Decoder, Statement } from '../../tracer/features/services/decoder.ts';
import type { Protocol } from '../../tracer/features/services/protocols.ts';
import { checksumOfShapes, createShapeTools } from './statementShapes.ts';

/** A write that starts commands. */
export interface CommandWrite {
  readonly statements: readonly Statement[];
  /** A checksum of their texts without values. */
  readonly shape: number;
  /** Its commands are answered when the connection has had so many answers. */
  readonly lastAnswer: number;
  /** Also sends the later bytes that continue it. */
  send(): void;
}

/** Decides when the commands of one connection leave. It must send them in their order. */
export interface Holder {
  readonly isHolding: boolean;
  /** If the holder holds nothing afterwards, the write goes its usual way, and must not be sent again. */
  offer(write: CommandWrite): void;
  /** `count` is infinite once the answers can't be followed. */
  answered(count: number, isInTransaction: boolean): void;
  /** Sends what is held at once, because the system would still deliver it. */
  close(): void;
}

export class HeldConnection {
  readonly holder: Holder;
  readonly #send: (bytes: Buffer) => void;
  /** Undefined once it has lost track. No further command is then held. */
  #decoder: Decoder | undefined;
  /** Those that the current write has started. */
  readonly #statements: Statement[] = [];
  readonly #drafts: Draft[] = [];
  #commandCount = 0;
  #answerCount = 0;
  /** The bytes of the last held write, and those that continue it. */
  #lastChunks: Buffer[] = [];

  constructor(protocol: Protocol, holder: Holder, send: (bytes: Buffer) => void) {
    this.holder = holder;
    this.#send = send;
    const ignore = (): void => {};
    const answered = (_error?: string | null, isInTransaction = false): void => holder.answered(++this.#answerCount, isInTransaction);
    const sent = (statement: Statement | null, draft?: Draft): void => {
      this.#commandCount++;
      if (statement === null || statement.role === 'connect' || statement.role === 'close') return;
      this.#statements.push(statement);
      if (draft !== undefined) this.#drafts.push(draft);
    };
    this.#decoder = new protocol.Decoder({
      contents: createShapeTools(),
      sent,
      answered,
      abandoned: answered,
      failing: ignore,
      link: ignore,
    });
  }

  /** Returns whether it keeps the bytes, to send them later. */
  write(chunks: Buffer[]): boolean {
    for (const bytes of chunks) this.#decode('written', bytes);
    const statements = this.#statements.splice(0);
    if (statements.length > 0) {
      this.#lastChunks = chunks;
      const shape = checksumOfShapes(this.#drafts.splice(0));
      this.holder.offer({ statements, shape, lastAnswer: this.#commandCount, send: () => this.#send(Buffer.concat(chunks)) });
    } else if (this.holder.isHolding) for (const bytes of chunks) this.#lastChunks.push(bytes);
    return this.holder.isHolding;
  }

  read(bytes: Buffer): void {
    this.#decode('read', bytes);
  }

  close(): void {
    this.holder.close();
    this.#stopDecoding();
  }

  #decode(direction: 'written' | 'read', bytes: Buffer): void {
    try {
      this.#decoder?.[direction](bytes, bytes.length);
    } catch {
      this.#stopDecoding();
    }
  }

  #stopDecoding(): void {
    this.#decoder = undefined;
    this.holder.answered(Number.POSITIVE_INFINITY, false);
  }
}
