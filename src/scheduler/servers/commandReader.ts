// Reads which commands a client sends on one connection: with the tracer's decoder for a database, and by its request lines for HTTP.

import type { CommandRole } from '../../model/kinds/serviceKinds.ts';
import type { Effect, SentCommand } from '../../model/schedule/servers.ts';
import { safeMethods } from '../../model/schedule/trials.ts';
import { type Decoder, type Statement, textOf, unnamed } from '../../tracer/features/services/decoder.ts';
import { isPostgresNegotiation } from '../../tracer/features/services/postgres.ts';
import { type Protocol, protocolOf } from '../../tracer/features/services/protocols.ts';
import { mayHaveFurtherWrite } from './furtherStatements.ts';

/** A decoder reads only the first statement of a text, so `BEGIN` can stand for a whole script. */
const effects: Readonly<Record<CommandRole, Effect>> = {
  connect: 'read',
  close: 'read',
  read: 'read',
  write: 'write',
  begin: 'unknown',
  commit: 'unknown',
  rollback: 'unknown',
  blocking: 'unknown',
  other: 'unknown',
};

/** Redis commands that change nothing, but have no role as a read, because they read no single key. */
const harmlessCommands: ReadonlySet<string> = new Set('DBSIZE ECHO HSCAN INFO PING SCAN SELECT SSCAN TIME ZSCAN'.split(' '));

const requestLine = /^([A-Z-]{3,12}) \S+ HTTP\/1\.[01]\r\n/;
/** Node's own limit for the head of a request. */
const maxLineBytes = 16_384;

export class CommandReader {
  readonly #onCommand: (command: SentCommand) => void;
  #hasStarted = false;
  #database: Protocol | undefined;
  /** Undefined once it has lost track. */
  #decoder: Decoder | undefined;
  #httpEffect: Effect | undefined;
  #lastStatement: Statement | undefined;

  constructor(onCommand: (command: SentCommand) => void) {
    this.#onCommand = onCommand;
  }

  get isDatabase(): boolean {
    return this.#database !== undefined;
  }

  written(bytes: Buffer, length: number): void {
    if (length === 0 || isPostgresNegotiation(bytes, length)) return;
    if (!this.#hasStarted) this.#start(protocolOf(bytes, length));
    if (this.isDatabase) this.#readCommands(bytes, length);
    else this.#readRequest(bytes, length);
  }

  read(bytes: Buffer, length: number): void {
    this.#decode('read', bytes, length);
  }

  #start(database: Protocol | undefined): void {
    this.#hasStarted = true;
    this.#database = database;
    if (database === undefined) return;
    const ignore = (): void => {};
    const sent = (statement: Statement | null): void => this.#tell(statement);
    this.#decoder = new database.Decoder({ sent, sentOneWay: sent, answered: ignore, abandoned: ignore, failing: ignore, link: ignore });
  }

  #readCommands(bytes: Buffer, length: number): void {
    this.#decode('written', bytes, length);
    const isSqlRead = this.#lastStatement?.role === 'read' && this.#lastStatement.name.startsWith('SELECT');
    if (isSqlRead && mayHaveFurtherWrite(bytes, length)) this.#tell(unnamed);
  }

  #decode(direction: 'written' | 'read', bytes: Buffer, length: number): void {
    try {
      this.#decoder?.[direction](bytes, length);
    } catch {
      this.#decoder = undefined;
      this.#tell(unnamed);
    }
  }

  #tell(statement: Statement | null): void {
    if (statement === null) return;
    this.#lastStatement = statement;
    const hasName = statement !== unnamed && statement.role !== 'connect';
    const { service } = this.#database!;
    const isHarmless = service === 'Redis' && harmlessCommands.has(statement.name);
    this.#onCommand({ protocol: service, name: hasName ? statement.name : null, effect: isHarmless ? 'read' : effects[statement.role] });
  }

  /** Other bytes than a request line are the body of a write, or else unknown, as the frames of a WebSocket are. */
  #readRequest(bytes: Buffer, length: number): void {
    const method = requestLine.exec(textOf(bytes, 0, Math.min(length, maxLineBytes)))?.[1];
    if (method !== undefined) {
      this.#httpEffect = effectOfMethod(method);
      this.#onCommand({ protocol: 'HTTP', name: method, effect: this.#httpEffect });
    } else if (this.#httpEffect !== 'write') this.#onCommand({ protocol: null, name: null, effect: 'unknown' });
  }
}

function effectOfMethod(method: string): Effect {
  if (method === 'CONNECT') return 'unknown';
  return safeMethods.includes(method) ? 'read' : 'write';
}
