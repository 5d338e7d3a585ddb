// Follows the settings of a connection that decide which rows a statement sees: its schema, and its isolation level.

import type { Command } from '../../../model/trace/commands.ts';

export type IsolationLevel = 'read uncommitted' | 'read committed' | 'repeatable read' | 'serializable';

export interface Settings {
  /**
   * Of a table that is named without one. It starts with `?` if it is unknown, and is then equal only after equal commands. `?public` is
   * the default of the connection, which is presumed to include `public`.
   */
  readonly schema: string;
  /** Undefined if no command has set one. */
  readonly isolation: IsolationLevel | undefined;
}

const defaultSchemas: Partial<Record<Command['service'], string>> = { Postgres: '?public', SQLite: '?main', MySQL: '?' };

const setsAnything = /\b(?:ISOLATION|search_path|SCHEMA|RESET|DISCARD)\b/i;
const isolationLevel = /^(?:SET (?!GLOBAL)|BEGIN|START).*\bISOLATION LEVEL (READ UNCOMMITTED|READ COMMITTED|REPEATABLE READ|SERIALIZABLE)/i;
const searchPath = /^SET (?:SESSION |LOCAL )?(?:search_path ?(?:=|TO )|SCHEMA ) ?(.+)/i;
const searchPathByFunction = /\bset_config ?\( ?search_path,/i;
const endsWithTransaction = /^(?:SET LOCAL|SET TRANSACTION|BEGIN|START)\b/i;

export class ConnectionSettings {
  readonly #defaults: Settings;
  #ofSession: Settings;
  #current: Settings;

  constructor(service: Command['service']) {
    this.#defaults = { schema: defaultSchemas[service] ?? '', isolation: undefined };
    this.#ofSession = this.#defaults;
    this.#current = this.#defaults;
  }

  get current(): Settings {
    return this.#current;
  }

  /** To be called for each command that has succeeded. */
  apply({ content }: Command): void {
    if (content === undefined || !setsAnything.test(content.shape)) return;
    for (const statement of content.shape.split(';').map((each) => each.trim())) {
      const change = this.#changeBy(statement, content.inputs.join());
      this.#current = { ...this.#current, ...change };
      if (!endsWithTransaction.test(statement)) this.#ofSession = { ...this.#ofSession, ...change };
    }
  }

  endTransaction(): void {
    this.#current = this.#ofSession;
  }

  #changeBy(statement: string, inputs: string): Partial<Settings> {
    const level = isolationLevel.exec(statement)?.[1];
    if (level !== undefined) return { isolation: level.toLowerCase() as IsolationLevel };
    if (/^(?:RESET|DISCARD) ALL\b/i.test(statement)) return this.#defaults;
    if (/^(?:RESET search_path|SET search_path.*\bDEFAULT)$/i.test(statement)) return { schema: this.#defaults.schema };
    if (searchPathByFunction.test(statement)) return { schema: `?${inputs}` };

    const path = searchPath.exec(statement)?.[1].replaceAll('"', '').toLowerCase();
    if (path === undefined) return {};
    return { schema: /^[a-z_]\w*$/.test(path) ? path : `?${path} ${inputs}` };
  }
}
