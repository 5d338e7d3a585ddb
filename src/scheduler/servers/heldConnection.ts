// One connection to a database. Each write that starts a command is held, as by a slow network, and reaches the server in a step.

import { beforeStart } from '../../model/schedule/schedule.ts';
import type { Decoder, Statement } from '../../tracer/features/services/decoder.ts';
import type { Protocol } from '../../tracer/features/services/protocols.ts';
import type { LoopParts } from '../loop/phases.ts';
import type { Operation } from '../operations.ts';
import type { Sites } from '../sites.ts';
import type { ThreadLog } from '../threadLog.ts';
import type { CommandOrder } from './commandOrder.ts';
import type { Turns } from './turns.ts';

export interface ConnectionParts extends LoopParts {
  readonly sites: Sites;
  readonly log: ThreadLog;
  readonly turns: Turns;
  readonly order: CommandOrder;
}

/** Of the commands in one write. */
const maxNames = 3;

/** The last word after the verb. To prepare a statement uses no rows. */
function tablesOf(name: string): readonly string[] {
  const [verb, ...rest] = name.split(' ');
  return verb === 'prepare' ? [] : rest.slice(-1);
}

export class HeldConnection {
  readonly #parts: ConnectionParts;
  readonly #socket: Operation;
  readonly #operation: Operation;
  readonly #isRedis: boolean;
  readonly #send: (bytes: Buffer) => void;
  /** Undefined once it has lost track. No further command is then held. */
  #decoder: Decoder | undefined;
  /** Those that the current write has started. */
  readonly #statements: Statement[] = [];
  #commandCount = 0;
  #answerCount = 0;
  /** The bytes of the last held write, and those that continue it. */
  #lastChunks: Buffer[] = [];
  /** The turns that have not ended, each with the number of answers that ends it. */
  readonly #open = new Map<number, number>();

  constructor(parts: ConnectionParts, socket: Operation, protocol: Protocol, send: (bytes: Buffer) => void) {
    this.#parts = parts;
    this.#socket = socket;
    this.#send = send;
    this.#isRedis = protocol.service === 'Redis';
    this.#operation = parts.operations.create(parts.sites.derive(`commands of ${socket.id}`, socket.site), undefined);
    const ignore = (): void => {};
    const answered = (): void => this.#endTurns(++this.#answerCount);
    const sent = (statement: Statement | null): void => {
      this.#commandCount++;
      if (statement !== null && statement.role !== 'connect' && statement.role !== 'close') this.#statements.push(statement);
    };
    this.#decoder = new protocol.Decoder({ sent, answered, abandoned: answered, failing: ignore, link: ignore });
    socket.onBytes = (bytes) => this.#decode('read', Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  }

  get isHolding(): boolean {
    return this.#operation.held.length > 0;
  }

  /** Returns whether it keeps the bytes, to send them later. */
  write(chunks: Buffer[]): boolean {
    for (const bytes of chunks) this.#decode('written', bytes);
    const statements = this.#statements.splice(0);
    if (statements.length > 0) this.#hold(chunks, statements);
    else if (this.isHolding) for (const bytes of chunks) this.#lastChunks.push(bytes);
    return this.isHolding;
  }

  /** Sends what is held at once, because the system would still deliver it. */
  close(): void {
    this.#parts.operations.close(this.#operation);
    this.#stopDecoding();
  }

  #hold(chunks: Buffer[], statements: readonly Statement[]): void {
    const { operations, steps, order, turns, log } = this.#parts;
    const operation = this.#operation;
    const index = operation.stepCount + operation.held.length;
    const id = `${operation.id}#${index}`;
    const turnsBefore = turns.last;
    const ticket = order.ticketFor(id);
    const lastAnswer = this.#commandCount;
    const names = [...new Set(statements.map(({ name }) => name))];
    const command = {
      name: [...names.slice(0, maxNames), ...(names.length > maxNames ? ['…'] : [])].join(', '),
      tables: this.#isRedis ? [this.#socket.server!] : names.flatMap(tablesOf),
      onlyReads: statements.every(({ role }) => role === 'read'),
      socket: this.#socket.id,
      isShared: this.#isRedis,
      turnsBefore,
      writtenIn: steps.running?.id,
    };
    steps.mark(`${operation.lineage}#${index}${beforeStart}`);
    this.#lastChunks = chunks;
    operations.hold(operation, {
      kind: 'command',
      isBlocked: ticket.isBlocked,
      run: () => {
        const number = ticket.take();
        log.write(['command', id, { number, unanswered: turns.openBefore(number) }, command]);
        this.#send(Buffer.concat(chunks));
        const awaitsAnswer = this.#decoder !== undefined && statements.every(({ role }) => role !== 'blocking');
        if (awaitsAnswer) this.#open.set(number, lastAnswer);
        else turns.end(number);
      },
      discard: () => {
        ticket.cancel();
        this.#send(Buffer.concat(chunks));
      },
    });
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
    this.#endTurns(Number.POSITIVE_INFINITY);
  }

  #endTurns(answerCount: number): void {
    for (const [turn, lastAnswer] of this.#open) {
      if (lastAnswer > answerCount) return;
      this.#open.delete(turn);
      this.#parts.turns.end(turn);
    }
  }
}
