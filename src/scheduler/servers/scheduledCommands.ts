// Holds each command of a connection to a database until its turn, and sends it in a step.

import { beforeStart } from '../../model/schedule/schedule.ts';
import type { Statement } from '../../tracer/features/services/decoder.ts';
import type { Protocol } from '../../tracer/features/services/protocols.ts';
import type { Decision } from '../loop/decision.ts';
import type { LoopParts } from '../loop/phases.ts';
import type { Operation } from '../operations.ts';
import type { Sites } from '../sites.ts';
import type { Resources } from '../sources/resources.ts';
import type { ThreadLog } from '../threadLog.ts';
import { AnswerEnds } from './answerEnds.ts';
import type { CommandOrder } from './commandOrder.ts';
import type { CommandWrite, Holder } from './heldConnection.ts';
import type { HeldWrites } from './heldWrites.ts';
import type { Turns } from './turns.ts';

export interface ConnectionParts extends LoopParts {
  readonly sites: Sites;
  readonly log: ThreadLog;
  readonly turns: Turns;
  readonly order: CommandOrder;
}

/** Of the commands in one write. */
const maxNames = 3;
/** Nothing wakes a thread when the turn of another one ends. */
const pollMs = 1;

export function scheduleCommands(writes: HeldWrites, resources: Resources, parts: ConnectionParts): void {
  writes.install({
    mayHold(handle) {
      const socket = resources.get(handle)?.operation;
      const hasDialed = socket?.server !== undefined && socket.client === undefined;
      return hasDialed && socket.isExternal === true && !socket.site.isBackground;
    },
    open(handle, protocol, onRead) {
      const socket = resources.get(handle)!.operation!;
      const answers = new AnswerEnds();
      socket.answers = answers;
      socket.onBytes = (bytes) => answers.read(bytes, onRead);
      return new ScheduledCommands(parts, socket, protocol);
    },
  });
}

/** Shortens a wait while a command is held. */
export function limitWait(writes: HeldWrites, decision: Decision): Decision {
  if (decision.kind === 'run' || !writes.isHolding) return decision;
  return { kind: 'wait', ms: Math.min(decision.ms, pollMs), keepsRunning: true };
}

/** The last word after the verb. To prepare a statement uses no rows. */
function tablesOf(name: string): readonly string[] {
  const [verb, ...rest] = name.split(' ');
  return verb === 'prepare' ? [] : rest.slice(-1);
}

class ScheduledCommands implements Holder {
  readonly #parts: ConnectionParts;
  readonly #socket: Operation;
  readonly #operation: Operation;
  readonly #isRedis: boolean;
  #followsAnswers = true;
  /** The tables that the open transaction has written. */
  readonly #uncommitted = new Set<string>();
  /** The turns that have not ended, each with the number of answers that ends it. */
  readonly #open = new Map<number, number>();

  constructor(parts: ConnectionParts, socket: Operation, protocol: Protocol) {
    this.#parts = parts;
    this.#socket = socket;
    this.#isRedis = protocol.service === 'Redis';
    this.#operation = parts.operations.create(parts.sites.derive(`commands of ${socket.id}`, socket.site), undefined);
  }

  get isHolding(): boolean {
    return this.#operation.held.length > 0;
  }

  offer({ statements, shape, lastAnswer, send }: CommandWrite): void {
    const { operations, steps, order, turns, log } = this.#parts;
    const operation = this.#operation;
    const index = operation.stepCount + operation.held.length;
    const id = `${operation.id}#${index}`;
    const turnsBefore = turns.last;
    const writtenIn = steps.running?.id;
    const ticket = order.ticketFor(id, shape);
    const names = [...new Set(statements.map(({ name }) => name))];
    const command = {
      name: [...names.slice(0, maxNames), ...(names.length > maxNames ? ['…'] : [])].join(', '),
      tables: this.#isRedis ? [this.#socket.server!] : [...new Set(statements.flatMap((statement) => this.#takeTables(statement)))],
      onlyReads: statements.every(({ role }) => role === 'read'),
      onlyCommits: statements.every(({ role }) => role === 'commit'),
      socket: this.#socket.id,
      isShared: this.#isRedis,
      turnsBefore,
    };
    steps.mark(`${operation.lineage}#${index}${beforeStart}`);
    operations.hold(operation, {
      kind: 'command',
      isBlocked: ticket.isBlocked,
      run: () => {
        const number = ticket.take();
        log.write(['command', id, { number, unanswered: turns.openBefore(number), writtenIn, shape }, command]);
        send();
        const awaitsAnswer = this.#followsAnswers && statements.every(({ role }) => role !== 'blocking');
        if (awaitsAnswer) this.#open.set(number, lastAnswer);
        else turns.end(number);
      },
      discard: () => {
        ticket.cancel();
        send();
      },
    });
  }

  /** Other connections see the writes of a transaction only after its commit. Call it for each statement in turn. */
  #takeTables({ name, role }: Statement): readonly string[] {
    const tables = role === 'commit' ? [...this.#uncommitted] : tablesOf(name);
    if (role === 'begin' || role === 'commit') this.#uncommitted.clear();
    if (role === 'write') for (const table of tables) this.#uncommitted.add(table);
    return tables;
  }

  answered(count: number): void {
    this.#socket.answers!.noteAnswers(count);
    this.#followsAnswers = Number.isFinite(count);
    for (const [turn, lastAnswer] of this.#open) {
      if (lastAnswer > count) return;
      this.#open.delete(turn);
      this.#parts.turns.end(turn);
    }
  }

  close(): void {
    this.#parts.operations.close(this.#operation);
  }
}
