// Shows the statements of SQLite to the injector of `explore --retry`, which can make the one after an effect fail.

import { mayChangeData } from '../../../../model/trace/commandEffects.ts';
import type { Tracer } from '../../../sources/feature.ts';
import { findInjector } from '../../../sources/injector.ts';
import { type Connection, nameQuery, type Query } from './query.ts';

export class InjectedStatements {
  readonly #contract: Tracer['contract'];
  /** The connections whose open transaction has a change. */
  readonly #changed = new WeakSet<Connection>();

  constructor(contract: Tracer['contract']) {
    this.#contract = contract;
  }

  /** Returns the error that the statement throws instead of running. */
  refuse(query: Query): Error | undefined {
    const injector = findInjector(this.#contract);
    if (injector === undefined || !isChanging(query) || !injector.failStatement()) return undefined;
    const error = new Error('database is locked: the search for retries has made this statement fail');
    return Object.assign(error, query.connection.library.busyFields);
  }

  noteSuccess(query: Query): void {
    const injector = findInjector(this.#contract);
    if (injector === undefined) return;
    const { connection } = query;
    if (isChanging(query)) this.#changed.add(connection);
    if (connection.library.isInTransaction(connection.database)) return;

    const { name, role } = nameQuery(query.sql);
    if (this.#changed.delete(connection) && role !== 'rollback') injector.addStatement(name);
  }
}

function isChanging({ sql }: Query): boolean {
  const { name, role } = nameQuery(sql);
  return mayChangeData({ service: 'SQLite', role, verb: name.split(' ')[0]!, shape: sql });
}
