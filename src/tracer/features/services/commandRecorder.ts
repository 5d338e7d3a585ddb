// Decides which commands of services are recorded, and writes their records.

import { codeIn } from '../../../model/facts/fields.ts';
import { observationTypes } from '../../../model/facts/observations.ts';
import { type CommandStep, commandRoles, commandSteps, type Service, services } from '../../../model/kinds/serviceKinds.ts';
import type { ResponseListener } from '../../../model/schedule/retries.ts';
import { minBlockedNs } from '../../../model/trace/commands.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Tracer } from '../../sources/feature.ts';
import { RequestBudget } from '../requests/requestBudget.ts';
import { commandStacksOf } from './commandStacks.ts';
import { type ContentRecorder, contentsOf } from './content/contentRecorder.ts';
import type { Draft } from './content/draft.ts';
import { type Statement, unnamed } from './decoder.ts';
import type { Polls } from './polls.ts';
import { ResponseEnd } from './responseEnd.ts';

/** A command that takes longer, or fails, is recorded at every level and under load. */
export const slowNs = 50e6;

// Captured at startup, because the program may replace it.
const { max, round } = Math;
const { code } = observationTypes.command;

export interface SentCommand {
  readonly statement: Statement | null;
  readonly content?: Draft | undefined;
  /** Whether the content was recorded before the answer. */
  hasEarlyContent?: boolean;
  readonly sentNs: number;
  /** Of the commands before it on its connection: the oldest, and once they are answered, the one that took longest. Undefined without any. */
  ahead: Statement | undefined;
  /** 0 until it has a record. */
  id: number;
  /** When the commands before it were answered; infinite until then. */
  firstNs: number;
  /** The value of `Recorder.checkpoints` at its last record. */
  checkpoints: number;
  /** Of its last record. */
  polledNs: number;
  /** Empty if it has succeeded, and null if its answer does not say. */
  error: string | null;
  rows: number;
  isInTransaction: boolean;
  /** At level `watch`: the request or test in whose context it was written; 0 or less if unknown. */
  readonly activity: number;
  /** Set if it belongs to a job that `explore --retry` disturbs. */
  readonly onResponse: ResponseListener | undefined;
}

export interface Address {
  readonly id: number;
  readonly service: Service;
  readonly peer: string;
  /** The id of that string; 0 until a command has a record. */
  peerId: number;
}

export function noteOmitted(recorder: Recorder, note: string): void {
  recorder.note(note);
  recorder.observe('commandsOmitted', 0, {}, true);
}

export class CommandRecorder {
  readonly #tracer: Tracer;
  #contents: ContentRecorder | undefined;
  readonly #recorder: Recorder;
  readonly #polls: Polls;
  readonly #responseEnd: ResponseEnd;
  readonly #recordsNames: boolean;
  readonly #currentSite: (key: string) => number;
  readonly #budget: RequestBudget;
  readonly #lateBudget: RequestBudget;
  /** By service, then by the name of a statement: the id of the string that has both. */
  readonly #names: Record<Service, Map<string, number>> = { Postgres: new Map(), MySQL: new Map(), Redis: new Map(), MongoDB: new Map() };
  #commands = 0;

  constructor(tracer: Tracer, polls: Polls) {
    const { recorder, contract, stacks, hasProgramHooks } = tracer;
    this.#tracer = tracer;
    this.#recorder = recorder;
    this.#polls = polls;
    this.#responseEnd = new ResponseEnd(recorder, hasProgramHooks);
    this.#recordsNames = contract.recordsNames === true;
    this.#currentSite = stacks.currentSite;
    const note = 'Under load, the lanes of services show only slow or failed commands, transactions, and samples of the others.';
    this.#budget = new RequestBudget(() => noteOmitted(recorder, note), { perSecond: 1000, burst: 100_000 });
    this.#lateBudget = new RequestBudget(() => recorder.note('Some slow or failed commands are missing from the lanes of services.'));
  }

  /** Created at its first use, because most programs have no database. */
  get contents(): ContentRecorder | undefined {
    this.#contents ??= contentsOf(this.#tracer);
    return this.#contents;
  }

  /** To be called during the write, after a reading of the clock. */
  sent(address: Address, command: SentCommand): void {
    const { statement } = command;
    if (!this.#recorder.hasFullDetail || statement === null) return;
    const needsLine = statement.role === 'begin' || statement.role === 'blocking';
    if (!needsLine && !this.#budget.take(command.sentNs)) return;
    this.#write(address, command, 'sent', needsLine ? this.#currentSite(statement.role) : 0);
    if (statement.role !== 'connect') commandStacksOf(this.#tracer).record(command.id);
  }

  /**
   * To be called after a reading of the clock.
   * @param position - among the `answers` of one read
   * @param changesState - whether it has begun or ended a transaction
   */
  ended(address: Address, command: SentCommand, step: CommandStep, position: number, answers: number, changesState: boolean): void {
    if (command.statement === null) return;
    const { hasFullDetail, clock } = this.#recorder;
    const isNotable = step === 'failed' || step === 'lost' || clock.time - command.sentNs > slowNs;
    const isRecorded = command.id !== 0 || (changesState && hasFullDetail) || (isNotable && this.#lateBudget.take(clock.time));
    if (!isRecorded) return;
    if (step !== 'failing') this.#writeContent(command);
    this.#write(address, command, step, 0, position, answers);
    if (!hasFullDetail && answers > 0) this.#responseEnd.expect();
  }

  /** Records a slow command, because it may never be answered. Repeats that after a gap. @returns false if it has to wait for the budget */
  stillOpen(address: Address, command: SentCommand): boolean {
    if (!command.hasEarlyContent) this.#writeContent(command);
    command.hasEarlyContent = true;
    if (command.statement === null || (command.id !== 0 && command.checkpoints === this.#recorder.checkpoints)) return true;
    if (command.id === 0 && !this.#lateBudget.take(this.#recorder.clock.time)) return false;
    this.#write(address, command, 'sent', 0);
    return true;
  }

  /**
   * Records that a blocking command still has no answer, until that proves the delay of the command behind it from `sentNs`.
   * @returns whether that is done
   */
  stillBlocking(address: Address, command: SentCommand, sentNs: number): boolean {
    const provenNs = max(sentNs, command.firstNs) + minBlockedNs;
    if (command.polledNs > provenNs) return true;
    const { lastNs } = this.#polls;
    if (command.id !== 0 && (lastNs > provenNs || lastNs > max(command.polledNs, command.sentNs) + minBlockedNs))
      this.#write(address, command, 'sent', 0);
    return command.polledNs > provenNs;
  }

  #writeContent({ id, content }: SentCommand): void {
    if (id !== 0 && content !== undefined) this.contents?.write(id, content);
  }

  #write(address: Address, command: SentCommand, step: CommandStep, site: number, position = 0, answers = 0): void {
    const recorder = this.#recorder;
    const { statement, sentNs, ahead, firstNs, isInTransaction, rows } = command;
    const error = command.error ?? '';
    const { id, service } = address;
    address.peerId ||= recorder.intern(address.peer);
    command.id ||= ++this.#commands;
    command.checkpoints = recorder.checkpoints;
    const { time } = recorder.clock;
    if (time - sentNs > slowNs) command.polledNs = round(max(sentNs, this.#polls.lastNs));
    // The fields of the observation `command`, in their order. `Recorder.observe` would look up each of them by its name.
    const values = [
      codeIn(commandSteps, step),
      command.id,
      id,
      codeIn(services, service),
      address.peerId,
      this.#nameOf(service, statement!),
      codeIn(commandRoles, statement!.role),
      round(time - sentNs),
      answers,
      position,
      rows,
      isInTransaction ? 1 : 0,
      ahead === undefined ? 0 : this.#nameOf(service, ahead),
      firstNs === Number.POSITIVE_INFINITY ? 0 : round(firstNs - sentNs),
      error,
      command.polledNs,
      max(0, command.activity),
    ];
    let count = values.length;
    while (!values[count - 1]) count--;
    recorder.begin(3 * count + error.length).observation(time, code, site, values, count);
    recorder.requestFlush();
  }

  #nameOf(service: Service, statement: Statement): number {
    const { name } = this.#recordsNames || statement.role === 'connect' ? statement : unnamed;
    const names = this.#names[service];
    let id = names.get(name);
    if (id === undefined) {
      id = this.#recorder.intern(`${service} ${name}`);
      names.set(name, id);
    }
    return id;
  }
}
