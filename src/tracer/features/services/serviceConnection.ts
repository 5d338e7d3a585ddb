// One connection to a service: feeds its decoder, and keeps the commands that have no answer yet.

import type { LinkKind, LinkRole } from '../../../model/kinds/linkKinds.ts';
import type { CommandStep } from '../../../model/kinds/serviceKinds.ts';
import type { Injector } from '../../../model/schedule/retries.ts';
import { mayChangeData } from '../../../model/trace/commandEffects.ts';
import { fail } from '../../base/guard.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { type Address, type CommandRecorder, type SentCommand, slowNs } from './commandRecorder.ts';
import type { ContentTools, Draft } from './content/draft.ts';
import { type Conversation, type Decoder, expect, isCausedByBytes, Queue, type Statement, unnamed } from './decoder.ts';
import type { Protocol } from './protocols.ts';

export interface ConnectionDependencies {
  readonly recorder: Recorder;
  readonly commands: CommandRecorder;
  readonly injector?: Injector | undefined;
  link: Conversation['link'];
}

/** In place of the checkpoints of a command whose record says that it is behind another one. */
const outdated = -1;

export class ServiceConnection implements Conversation {
  readonly #parts: ConnectionDependencies;
  readonly #address: Address;
  /** Undefined once the decoding has ended. */
  #decoder: Decoder | undefined;
  readonly #pending = new Queue<SentCommand>();
  /** The commands that the current read answers. */
  readonly #answered = new Queue<SentCommand>();
  #answers = 0;
  #isFailing = false;
  #isInTransaction = false;
  /** Whether a disturbed job has written since the last command outside of a transaction. */
  #hasWritten = false;

  constructor(parts: ConnectionDependencies, protocol: Protocol, id: number, peer: string) {
    this.#parts = parts;
    this.#address = { id, service: protocol.service, peer, peerId: 0 };
    this.#decoder = new protocol.Decoder(this);
  }

  get contents(): ContentTools | undefined {
    return this.#parts.commands.contents;
  }

  get isDecoding(): boolean {
    return this.#decoder !== undefined;
  }

  /** Since when no command has been sent or answered; −1 if none is pending. */
  get waitingSinceNs(): number {
    const { first, last } = this.#pending;
    if (first === undefined) return -1;
    return first.firstNs > last!.sentNs ? first.firstNs : last!.sentNs;
  }

  /** To be called after a reading of the clock. */
  written(bytes: Buffer, length: number): void {
    try {
      this.#decoder?.written(bytes, length);
    } catch (error) {
      if (!isCausedByBytes(error)) fail('services', error);
      this.end('unknown');
    }
  }

  /** To be called before the program gets the bytes. */
  read(bytes: Buffer, length: number): void {
    let isUnderstood = true;
    this.#parts.recorder.now();
    this.#parts.recorder.sampler?.activity.markShared();
    try {
      this.#decoder?.read(bytes, length);
    } catch (error) {
      if (!isCausedByBytes(error)) fail('services', error);
      isUnderstood = false;
    }
    this.#recordAnswers();
    if (!isUnderstood) this.end('unknown');
  }

  sent(statement: Statement | null, content?: Draft): void {
    const { recorder, commands, injector } = this.#parts;
    const oldest = this.#pending.first;
    const sentNs = recorder.clock.time;
    const command: SentCommand = {
      statement,
      content,
      sentNs,
      ahead: oldest && (oldest.statement ?? unnamed),
      id: 0,
      firstNs: oldest === undefined ? sentNs : Number.POSITIVE_INFINITY,
      checkpoints: 0,
      polledNs: 0,
      error: '',
      rows: 0,
      isInTransaction: false,
      activity: recorder.sampler?.activity.contextId ?? 0,
      onResponse: injector?.expectResponse(),
    };
    this.#pending.add(command);
    commands.sent(this.#address, command);
    recorder.requestFlush();
  }

  answered(error: string | null, isInTransaction: boolean, rows: number): void {
    const command = this.#takeOldest();
    command.error = error;
    command.rows = rows;
    command.isInTransaction = isInTransaction;
    this.#answered.add(command);
    this.#answers++;
  }

  abandoned(): void {
    this.#parts.commands.ended(this.#address, this.#takeOldest(), 'unknown', 0, 0, false);
  }

  #takeOldest(): SentCommand {
    const command = this.#pending.take();
    expect(command !== undefined);
    const next = this.#pending.first;
    if (next === undefined) return command;
    next.firstNs = this.#parts.recorder.clock.time;
    const hasTakenLongest = next.firstNs - command.firstNs >= command.firstNs - next.sentNs;
    next.ahead = hasTakenLongest ? (command.statement ?? unnamed) : command.ahead;
    next.checkpoints = outdated;
    this.#parts.recorder.requestFlush();
    return command;
  }

  failing(): void {
    this.#isFailing = this.#pending.first !== undefined;
  }

  link(link: LinkKind, role: LinkRole, offset: number, parts: readonly string[]): void {
    this.#parts.link(link, role, offset, parts);
  }

  #recordAnswers(): void {
    const { commands } = this.#parts;
    const answers = this.#answers + (this.#isFailing ? 1 : 0);
    for (let position = 0; position < this.#answers; position++) {
      const command = this.#answered.take()!;
      const changesState = command.isInTransaction !== this.#isInTransaction;
      this.#isInTransaction = command.isInTransaction;
      const step = command.error === '' ? 'succeeded' : command.error === null ? 'unknown' : 'failed';
      commands.ended(this.#address, command, step, position, answers, changesState);
      this.#followWrites(command);
    }
    if (this.#isFailing) commands.ended(this.#address, this.#pending.first!, 'failing', answers - 1, answers, false);
    this.#answers = 0;
    this.#isFailing = false;
  }

  #followWrites({ statement, content, error, isInTransaction, onResponse }: SentCommand): void {
    if (onResponse !== undefined && statement !== null) {
      const facts = {
        service: this.#address.service,
        role: statement.role,
        verb: statement.name.split(' ')[0]!,
        shape: content?.shape ?? undefined,
      };
      // Within `MULTI`, the answer of a write does not say whether it will succeed.
      this.#hasWritten ||= !error && content?.shape !== null && mayChangeData(facts);
      const isCommitted = this.#hasWritten && !isInTransaction && error === '' && statement.role !== 'rollback';
      if (error === '') onResponse(isCommitted ? statement.name : undefined);
    }
    this.#hasWritten &&= isInTransaction;
  }

  /** To be called after a reading of the clock. @returns whether to call it again even if the program is idle */
  recordSlow(): boolean {
    const { recorder, commands } = this.#parts;
    let isComplete = true;
    this.#pending.visit((command) => {
      const isSlow = recorder.clock.time - command.sentNs > slowNs;
      isComplete = isSlow ? commands.stillOpen(this.#address, command) : command.id !== 0 && command.checkpoints !== outdated;
      return isSlow && isComplete;
    });
    const { first, last } = this.#pending;
    const isBlocked = first?.statement?.role === 'blocking' && last !== first;
    return (isBlocked && !commands.stillBlocking(this.#address, first, last!.sentNs)) || !isComplete;
  }

  /** `lost`: the connection is being closed. `unknown`: its bytes are not understood. */
  end(reason: Extract<CommandStep, 'lost' | 'unknown'>): void {
    const { recorder, commands } = this.#parts;
    if (this.#decoder === undefined) return;
    const step = this.#decoder.isBetweenAnswers ? reason : 'unknown';
    this.#decoder = undefined;
    recorder.now();
    for (let command = this.#pending.take(); command !== undefined; command = this.#pending.take())
      commands.ended(this.#address, command, step, 0, 0, false);
    const isClosed = reason === 'lost';
    if (this.#isInTransaction || !isClosed) recorder.observe('serviceEnded', 0, { connection: this.#address.id, isClosed }, true);
    if (!isClosed)
      recorder.noteLoss(`A connection to ${this.#address.service} had bytes that were not understood, so its later commands are missing.`);
  }
}
