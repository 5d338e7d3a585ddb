// Decides which calls of SQLite are recorded, and writes their records when they have returned.
//
// A hot loop uses up the budget. Its samples keep transactions true: one has both its start and its end, or no record at all.
//
//     budget      yes     no       no       no      yes      yes
//     call        BEGIN   INSERT   COMMIT   BEGIN   INSERT   COMMIT
//     recorded    yes     no       yes      no      no       no

import { threadId } from 'node:worker_threads';
import { attempt } from '../../../../model/attempt.ts';
import type { CommandStep } from '../../../../model/kinds/serviceKinds.ts';
import { unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { guarded } from '../../../base/guard.ts';
import { realpathSync } from '../../../base/originalFs.ts';
import { Shares } from '../../../resources/stackBudget.ts';
import type { Tracer } from '../../../sources/feature.ts';
import type { SqliteLibrary } from '../../../sources/sqlite.ts';
import { RequestBudget } from '../../requests/requestBudget.ts';
import { noteOmitted, slowNs } from '../commandRecorder.ts';
import { commandStacksOf } from '../commandStacks.ts';
import { contentsOf } from '../content/contentRecorder.ts';
import { unnamed } from '../decoder.ts';
import { InjectedStatements } from './injectedStatements.ts';
import { type Connection, type Execution, nameQuery, pragma, type Query } from './query.ts';
import { addResult, draftOf, rowsOf } from './queryContent.ts';

export interface Call {
  readonly query: Query;
  readonly execution: Execution;
  readonly args: readonly unknown[];
  readonly startNs: number;
}

/** The commands and connections of sockets count from 1, and stay below it. */
const firstId = 2 ** 40;
/** A recorded statement costs 10 to 20 µs of CPU time, so a hot loop is recorded only in part. */
const usualRate = { perSecond: 1000, burst: 10_000 };
/** Slow and failed statements have a further budget, so that a hot loop does not crowd them out. */
const notableRate = { perSecond: 100, burst: 1000 };
// Captured at startup, because the program may replace it.
const { round } = Math;

export class QueryRecorder {
  /** Set only under `explore --retry`. */
  readonly injected: InjectedStatements | undefined;
  readonly #tracer: Tracer;
  readonly #budget: RequestBudget;
  readonly #notableBudget: RequestBudget;
  readonly #stackShares = new Shares('large');
  #lastId = firstId;

  constructor(tracer: Tracer) {
    const note = (): void =>
      noteOmitted(tracer.recorder, 'Under load, the lanes of SQLite show only samples of its statements and transactions.');
    this.#tracer = tracer;
    this.injected = tracer.contract.hasInjector ? new InjectedStatements(tracer.contract) : undefined;
    this.#budget = new RequestBudget(note, usualRate);
    this.#notableBudget = new RequestBudget(note, notableRate);
  }

  connect(library: SqliteLibrary, database: object): Connection {
    const { recorder } = this.#tracer;
    const id = ++this.#lastId;
    const file = library.fileOf(database);
    const realPath = (): string => attempt(() => realpathSync.native(file)) ?? file;
    const identity = file === '' ? `memory ${process.pid} ${threadId} ${id}` : recorder.withoutRecording(realPath);
    const hash = contentsOf(this.#tracer)?.hasher.ofValue(identity) ?? unknownHash;
    return { library, database, id, hash, isInTransaction: false, isClosed: false };
  }

  hashInputs(query: Query, args: readonly unknown[]): readonly ValueHash[] | undefined {
    const contents = contentsOf(this.#tracer);
    return contents && draftOf(contents, query, args).inputs;
  }

  close(connection: Connection): void {
    connection.isClosed = true;
    if (connection.isInTransaction) this.#tracer.recorder.observe('serviceEnded', 0, { connection: connection.id, isClosed: true });
  }

  /** Undefined if the call gets no record in any case. */
  start(query: Query, execution: Execution, args: readonly unknown[]): Call | undefined {
    const { recorder } = this.#tracer;
    const { library, database, isInTransaction, isClosed } = query.connection;
    if (!recorder.hasFullDetail || isClosed) return undefined;
    const isInOmittedTransaction = !isInTransaction && library.isInTransaction(database);
    return isInOmittedTransaction ? undefined : { query, execution, args, startNs: recorder.now() };
  }

  /** `error`: its code; empty if the call has succeeded. */
  end(call: Call, result: unknown, error: string): void {
    const { connection } = call.query;
    const { library, database } = connection;
    const endNs = this.#tracer.recorder.now();
    const endsTransaction = connection.isInTransaction && !library.isInTransaction(database);
    const isNotable = error !== '' || endNs - call.startNs > slowNs;
    const isRecorded = endsTransaction || this.#budget.take(endNs) || (isNotable && this.#notableBudget.take(endNs));
    if (!isRecorded) return;
    connection.isInTransaction = library.isInTransaction(database);
    this.#write(call, result, error);
  }

  #write(call: Call, result: unknown, error: string): void {
    const { recorder, stacks, contract } = this.#tracer;
    const { query, execution, startNs } = call;
    query.statement ??= nameQuery(query.sql);
    const { statement, connection } = query;
    const site = recorder.clock.keepingReading(() => stacks.currentSite(this.#stackShares.of(statement.name)));
    const command = ++this.#lastId;
    const fields = {
      step: 'sent' as CommandStep,
      command,
      connection: connection.id,
      service: 'SQLite' as const,
      name: recorder.intern(`SQLite ${(contract.recordsNames ? statement : unnamed).name}`),
      role: statement.role,
      ageNs: round(recorder.clock.time - startNs),
      rows: rowsOf(execution, result).length,
      isInTransaction: connection.isInTransaction,
      error,
      // Only the commands of sockets have these.
      peer: 0,
      answers: 0,
      position: 0,
      ahead: 0,
      behindNs: 0,
      polledNs: 0,
      activity: 0,
    };
    recorder.hasCommands = true;
    recorder.observe('command', site, fields, true);
    if (site === 0) commandStacksOf(this.#tracer).record(command);
    if (statement !== pragma) guarded('SQLite', () => this.#writeContent(command, call, result, error));
    fields.step = error === '' ? 'succeeded' : 'failed';
    recorder.observe('command', 0, fields, true);
    recorder.requestFlush();
  }

  #writeContent(command: number, { query, execution, args }: Call, result: unknown, error: string): void {
    const contents = contentsOf(this.#tracer);
    if (contents === undefined) return;
    const draft = draftOf(contents, query, args);
    if (error === '') addResult(draft, contents.hasher, query, execution, result);
    // In a text that SQLite could not parse, a word can be a value that lacks its quotes.
    else if (error === 'SQLITE_ERROR' && query.prepared === undefined) return;
    contents.write(command, draft);
  }
}
