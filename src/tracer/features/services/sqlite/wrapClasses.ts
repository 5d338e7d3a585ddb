// Wraps the native classes of a SQLite library. Both libraries name their methods alike.

import { getPrototypeOf, SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty } from '../../../base/properties.ts';
import { type Hooks, type SqliteLibrary, wrapMethod } from '../../../sources/sqlite.ts';
import { codeOfError } from './errorCodes.ts';
import type { Connection, Query } from './query.ts';
import type { Call, QueryRecorder } from './queryRecorder.ts';

type Arguments = readonly unknown[];
/** A query with the values for its parameters. */
type BoundQuery = Pick<Call, 'query' | 'args'>;

export class SqliteClasses {
  readonly #recorder: QueryRecorder;
  readonly #library: SqliteLibrary;
  readonly #connections = new SafeWeakMap<object, Connection>();
  readonly #queries = new SafeWeakMap<object, Query>();
  /** SQLite runs nothing until the first step of an iterator. */
  readonly #unstarted = new SafeWeakMap<object, BoundQuery | undefined>();
  readonly #tagStores = new SafeWeakMap<object, object>();
  #hasIterators = false;
  #hasTagStores = false;

  constructor(recorder: QueryRecorder, library: SqliteLibrary) {
    this.#recorder = recorder;
    this.#library = library;
  }

  wrapDatabases(prototype: object): void {
    this.#wrap(prototype, 'prepare', {
      after: (self, args, prepared) => this.#queries.set(prepared, { connection: this.#connectionOf(self), sql: `${args[0]}`, prepared }),
    });
    this.#wrap(prototype, 'exec', {
      start: (self, args) => {
        const query = this.#queryOf(self, args[0]);
        return query && this.#recorder.start(query, 'exec', []);
      },
    });
    for (const name of ['close', Symbol.dispose]) this.#wrap(prototype, name, { after: (self) => this.#close(self) });
    this.#wrap(prototype, 'createTagStore', { after: (self, _args, store) => this.#addTagStore(store, self) });
  }

  wrapStatements(prototype: object): void {
    this.#wrapExecutions(prototype, (self, args) => {
      const query = this.#queries.get(self);
      return query && { query, args };
    });
    this.#wrap(prototype, 'bind', {
      after: (self, args) => {
        const query = this.#queries.get(self);
        if (query !== undefined) query.bound = this.#recorder.hashInputs(query, args);
      },
    });
  }

  #wrapExecutions(prototype: object, find: (self: object, args: Arguments) => BoundQuery | undefined): void {
    for (const execution of ['run', 'get', 'all'] as const) {
      this.#wrap(prototype, execution, {
        start: (self, args) => {
          const found = find(self, args);
          return found && this.#recorder.start(found.query, execution, found.args);
        },
      });
    }
    this.#wrap(prototype, 'iterate', { after: (self, args, iterator) => this.#addIterator(iterator, find(self, args)) });
  }

  #addIterator(iterator: object, bound: BoundQuery | undefined): void {
    this.#unstarted.set(iterator, bound);
    if (this.#hasIterators) return;
    this.#hasIterators = true;
    this.#wrap(getPrototypeOf(iterator), 'next', {
      start: (self) => {
        const found = this.#unstarted.get(self);
        if (found === undefined) return undefined;
        this.#unstarted.delete(self);
        return this.#recorder.start(found.query, 'next', found.args);
      },
    });
  }

  #addTagStore(store: object, database: object): void {
    this.#tagStores.set(store, database);
    if (this.#hasTagStores) return;
    this.#hasTagStores = true;
    this.#wrapExecutions(getPrototypeOf(store), (self, args) => {
      const query = this.#queryOf(this.#tagStores.get(self), sqlOfTemplate(args));
      return query && { query, args: args.slice(1) };
    });
  }

  /** Undefined if the library is going to refuse the call. */
  #queryOf(database: object | undefined, sql: unknown): Query | undefined {
    if (typeof sql !== 'string' || database === undefined || !this.#library.isOpen(database)) return undefined;
    return { connection: this.#connectionOf(database), sql };
  }

  #connectionOf(database: object): Connection {
    const connection = this.#connections.get(database) ?? this.#recorder.connect(this.#library, database);
    this.#connections.set(database, connection);
    return connection;
  }

  #close(database: object): void {
    const connection = this.#connections.get(database);
    if (connection !== undefined) this.#recorder.close(connection);
    this.#connections.delete(database);
  }

  #wrap(prototype: object, name: PropertyKey, hooks: Pick<Hooks<Call>, 'start' | 'after'>): void {
    const { injected } = this.#recorder;
    wrapMethod(prototype, name, {
      ...hooks,
      refuse: injected && ((call) => injected.refuse(call.query)),
      succeed: (call, result) => {
        this.#recorder.end(call, result, '');
        injected?.noteSuccess(call.query);
      },
      fail: (call, error) => this.#recorder.end(call, undefined, codeOfError(error)),
    });
  }
}

/** `args`: those of a tagged template. */
function sqlOfTemplate(args: Arguments): string | undefined {
  let sql = '';
  for (let at = 0; at < args.length; at++) {
    const text = dataProperty(args[0], at);
    if (typeof text !== 'string') return undefined;
    sql += at === 0 ? text : `?${text}`;
  }
  return sql;
}
