// Follows the settings of a connection that decide which rows a statement sees.
//
//     SET search_path = shop                      the schema of a table that is named without one
//     SET ROLE $1, SET app.tenant = $2            the state, by which a policy or a view can choose rows
//     CREATE TEMP TABLE basket                    a name that means a table of this connection
//     BEGIN ISOLATION LEVEL SERIALIZABLE          the isolation level
//
// The start-up message of Postgres is recorded as such statements too. It sets the defaults, to which `RESET` returns.

import { choosesRows, unknownHash } from '../../../model/trace/commandContent.ts';
import type { Command } from '../../../model/trace/commands.ts';

export type IsolationLevel = 'read uncommitted' | 'read committed' | 'repeatable read' | 'serializable';

export interface Settings {
  /**
   * Of a table that is named without one. It starts with `?` if it is unknown, and is then equal only after equal commands. `?a,b` is a
   * list, in which the server looks at `a` first. The default of Postgres is presumed to be such a list that starts with `public`.
   */
  readonly schema: string;
  /** Equal for two sessions whose recorded settings, apart from the schema, are equal. */
  readonly state: string;
  readonly temporaryTables: ReadonlySet<string>;
  /** Undefined if no command has set one. */
  readonly isolation: IsolationLevel | undefined;
}

/** By the name of a setting, in the order in which they were last set. Each input is replaced by `#` and its hash. */
type Values = ReadonlyMap<string, string>;

/** `value`: undefined for the default. */
interface Change {
  readonly name: string;
  readonly value: string | undefined;
  readonly isLocal: boolean;
}

const defaultSchemas: Partial<Record<Command['service'], string>> = { Postgres: '?public', SQLite: '?main', MySQL: '?' };
const isolation = 'transaction_isolation';
const temporary = 'temporary ';
const roles = ['role', 'session_authorization'];

const setsAnything = /(?:^|; ?)(?:SET|RESET|DISCARD|CREATE|DROP|DO|CALL)\b|\b(?:ISOLATION|set_config|INTO TEMP)/i;
const isolationLevel = /^(?:set (?!global)|begin|start).*\bisolation level (read uncommitted|read committed|repeatable read|serializable)/;
const endsWithTransaction = /^(?:set local|set transaction|begin|start)\b/;
const assignment = /^(?:re)?set (?:local |session (?!authorization))?(session authorization|[\w.@$]+) ?(?::?=|to )? ?(.*)/;
const byFunction = /\bset_config ?\( ?([^,]+), ?(.+?)(?:, ?(true|false|#[\w?]+)(?:::\w+)? ?\)|$)/g;
const createsTemporary =
  /(?:^create (?:\w+ )?temp(?:orary)? (?:table|view)|^create table(?= (?:if not exists )?pg_temp\.)|\binto temp(?:orary)?(?: table)?) /;
const nameOfTable = /^(?:if (?:not )?exists )?(?:[\w$]+\.)?([\w$]+)/;

export class ConnectionSettings {
  readonly #service: Command['service'];
  #defaults: Values = new Map();
  #ofSession: Values = this.#defaults;
  #values: Values = this.#defaults;
  #current: Settings | undefined;

  constructor(service: Command['service']) {
    this.#service = service;
  }

  get current(): Settings {
    this.#current ??= settingsOf(this.#values, defaultSchemas[this.#service] ?? '');
    return this.#current;
  }

  /** To be called for each command that has succeeded. In Postgres, a rollback also undoes a setting. */
  apply(command: Command, isCommitted: boolean): void {
    const { content, role, service } = command;
    if (content === undefined || defaultSchemas[service] === undefined || !setsAnything.test(content.shape)) return;
    const isUndone = !isCommitted && service === 'Postgres';
    for (const statement of statementsOf(command))
      for (const change of changesBy(statement, this.#values, command)) {
        this.#values = this.#changed(this.#values, change);
        if (!change.isLocal && !isUndone) this.#ofSession = this.#changed(this.#ofSession, change);
        this.#current = undefined;
      }
    if (role === 'connect') this.#defaults = this.#values;
  }

  endTransaction(): void {
    if (this.#values !== this.#ofSession) this.#current = undefined;
    this.#values = this.#ofSession;
  }

  #changed(values: Values, { name, value = this.#defaults.get(name) }: Change): Values {
    const changed = new Map(values);
    changed.delete(name);
    return value === undefined ? changed : changed.set(name, value);
  }
}

/** In lower case and without quotes, and with the name that Postgres has for the temporary schema. An input without a hash differs from all others. */
function statementsOf({ content, span, service }: Command): readonly string[] {
  const { shape, inputs } = content!;
  const hashOf = (_: string, number: string): string => {
    const hash = inputs[Number(number) - 1] ?? unknownHash;
    return hash === unknownHash ? `#?${span}` : `#${hash}`;
  };
  const text = shape.toLowerCase().replaceAll(/["`]/g, '');
  const withOneSchemaName = service === 'SQLite' ? text.replaceAll(' temp.', ' pg_temp.') : text;
  return withOneSchemaName.replaceAll(/\$(\d+)/g, hashOf).split(/ ?; ?/);
}

function changesBy(statement: string, values: Values, { span }: Command): readonly Change[] {
  const isLocal = endsWithTransaction.test(statement);
  const reset = (names: readonly string[]): readonly Change[] => names.map((name) => ({ name, value: undefined, isLocal }));
  const level = isolationLevel.exec(statement)?.[1];
  if (level !== undefined) return [{ name: isolation, value: level, isLocal }];
  // The code of a block or a procedure is not recorded, and can have set anything for its transaction.
  if (statement === 'do' || statement === 'call') return [{ name: statement, value: `#?${span}`, isLocal: true }];
  if (statement === 'discard all') return reset([...values.keys()]);
  if (statement === 'reset all') return reset([...values.keys()].filter((name) => !roles.includes(name) && !name.startsWith(temporary)));

  const dropped = /^drop (?:temporary )?table (.*)/.exec(statement)?.[1];
  if (dropped !== undefined) return reset(dropped.split(/, ?/).map(nameOfTemporary));
  const created = statement.split(createsTemporary).at(1);
  if (created !== undefined) return [{ name: nameOfTemporary(created), value: '', isLocal: false }];

  const [, words, value] = assignment.exec(statement) ?? [];
  if (words === undefined) return changesByFunctions(statement);
  const name = words === 'schema' ? 'search_path' : words.replace(' ', '_');
  return choosesRows(name) ? [{ name, value: ['', 'default', 'none'].includes(value) ? undefined : value, isLocal }] : [];
}

function nameOfTemporary(text: string): string {
  return temporary + nameOfTable.exec(text)?.[1];
}

/** A name that is a parameter, or that comes from a row, can be that of any setting. It then starts with `#`. */
function changesByFunctions(statement: string): readonly Change[] {
  return [...statement.matchAll(byFunction)].flatMap(([, name, argument, scope]): readonly Change[] => {
    const isLocal = scope === 'true';
    const value = /^(#[\w?]+)(?:::\w+)?$/.exec(argument)?.[1];
    if (value === undefined) return [{ name: `#${name}`, value: statement, isLocal }];
    if (!/^[\w.]+$/.test(name)) return [{ name: `#${name}`, value, isLocal }];
    return choosesRows(name) ? [{ name, value, isLocal }] : [];
  });
}

function settingsOf(values: Values, defaultSchema: string): Settings {
  const names = [...values.keys()];
  const tables = names.filter((name) => name.startsWith(temporary));
  const ofState = names.filter((name) => name !== isolation && name !== 'search_path' && !tables.includes(name));
  const schema = schemaOf(values.get('search_path')) ?? defaultSchema;
  const hasUnknownName = names.some((name) => name.startsWith('#'));
  // Of two settings that can have one name, the later one holds. Otherwise their order means nothing.
  const ordered = hasUnknownName ? ofState : ofState.toSorted();
  return {
    schema: hasUnknownName ? `??${schema}` : schema,
    state: ordered.map((name) => `${name}=${values.get(name)}`).join(),
    temporaryTables: new Set(tables.map((name) => name.slice(temporary.length))),
    isolation: values.get(isolation) as IsolationLevel | undefined,
  };
}

function schemaOf(path: string | undefined): string | undefined {
  return path === undefined || /^[a-z_]\w*$/.test(path) ? path : `?${path.replaceAll(', ', ',')}`;
}
