// Notices that the program loads `node:sqlite` or the addon of better-sqlite3, and wraps their native methods.

import type { DatabaseSync } from 'node:sqlite';
import { guarded } from '../base/guard.ts';
import { apply, hasOwn, isProxy } from '../base/intrinsics.ts';
import { type Method, observe, substitute } from '../base/patch.ts';
import { dataProperty, isObject } from '../base/properties.ts';
import { lowerLimit, raiseLimit } from '../base/stackTraceLimit.ts';
import { thrownInWrappers } from '../loading/fatalExcerpt.ts';
import type { Tracer } from './feature.ts';

/** What differs between the libraries. None of these functions runs code of the program. */
export interface SqliteLibrary {
  isOpen(database: object): boolean;
  /** Only for an open one. */
  isInTransaction(database: object): boolean;
  /** Empty for a database in memory, or a temporary one. */
  fileOf(database: object): string;
  /** The original method of a prepared statement. */
  readonly columns: Method;
  /** The properties of its error for a database that another connection has locked. */
  readonly busyFields: object;
}

export interface Hooks<Call> {
  /** For a method that runs a statement. */
  readonly start?: (self: object, args: readonly unknown[]) => Call | undefined;
  /** Under `explore --retry`, it can return an error that the method throws without running. */
  readonly refuse?: ((call: Call) => Error | undefined) | undefined;
  readonly succeed: (call: Call, result: unknown) => void;
  readonly fail: (call: Call, error: unknown) => void;
  /** It is not called if the method throws. */
  readonly after?: (self: object, args: readonly unknown[], result: object) => unknown;
}

/** Gets the prototypes of a library's classes. */
type LoadListener = (databases: object, statements: object, library: SqliteLibrary) => void;

const part = 'SQLite';
// Captured at startup, because the program may replace it.
const { getBuiltinModule } = process;

export function watchSqliteLoads({ loading }: Tracer, listener: LoadListener): void {
  let hasBuiltIn = false;
  const onBuiltIn = (): void => {
    if (!hasBuiltIn) reportBuiltIn(listener);
    hasBuiltIn = true;
  };
  loading?.triggers.add(part, /^node:sqlite$/, onBuiltIn);
  observe(part, process, 'getBuiltinModule', { after: (_self, args) => args[0] === 'node:sqlite' && onBuiltIn(), raisesLimit: true });
  observe(part, process, 'dlopen', { after: (_self, args) => reportAddon(listener, dataProperty(args[0], 'exports')), raisesLimit: true });
}

function reportBuiltIn(listener: LoadListener): void {
  const sqlite = getBuiltinModule('node:sqlite');
  if (sqlite === undefined) return;
  const { location } = sqlite.DatabaseSync.prototype;
  listener(sqlite.DatabaseSync.prototype, sqlite.StatementSync.prototype, {
    isOpen: (database) => hasFlag(database, 'isOpen'),
    isInTransaction: (database) => (database as DatabaseSync).isTransaction,
    fileOf: (database) => apply(location, database, []) ?? '',
    columns: sqlite.StatementSync.prototype.columns,
    busyFields: { code: 'ERR_SQLITE_ERROR', errcode: 5, errstr: 'database is locked' },
  });
}

/** The addon is recognized by its classes, because a bundler can rename its file. */
function reportAddon(listener: LoadListener, addon: unknown): void {
  const databases = prototypeOf(addon, 'Database');
  const statements = prototypeOf(addon, 'Statement');
  if (databases === undefined || statements === undefined || prototypeOf(addon, 'StatementIterator') === undefined) return;
  listener(databases, statements, {
    isOpen: (database) => hasFlag(database, 'open'),
    isInTransaction: (database) => (database as { readonly inTransaction: boolean }).inTransaction,
    fileOf: (database) => (dataProperty(database, 'memory') ? '' : `${dataProperty(database, 'name')}`),
    columns: dataProperty(statements, 'columns') as Method,
    busyFields: { name: 'SqliteError', code: 'SQLITE_BUSY' },
  });
}

function prototypeOf(addon: unknown, name: string): object | undefined {
  const exported = dataProperty(addon, name);
  return typeof exported === 'function' ? exported.prototype : undefined;
}

/** The flags are native getters of each database itself. The receiver of a wrong call can be anything. */
function hasFlag(database: unknown, name: string): boolean {
  return isObject(database) && !isProxy(database) && hasOwn(database, name) && (database as Record<string, unknown>)[name] === true;
}

/** Unlike `observe`, it also shows the error of a call. */
export function wrapMethod<Call>(prototype: object, name: PropertyKey, { start, refuse, succeed, fail, after }: Hooks<Call>): void {
  const noteError = (call: Call | undefined, error: unknown): void => {
    if (isObject(error)) thrownInWrappers.add(error);
    if (call !== undefined) fail(call, error);
  };
  substitute(prototype, name, (original) => {
    // Like the original, a method can't be called with `new`.
    const { method } = {
      method(this: unknown, ...args: unknown[]): unknown {
        const call = start && guarded(part, start, this as object, args);
        const limit = raiseLimit();
        let result: unknown;
        try {
          const refusal = call && refuse && guarded(part, refuse, call);
          if (refusal) throw refusal;
          result = apply(original, this, args);
        } catch (error) {
          guarded(part, noteError, call, error);
          throw error;
        } finally {
          lowerLimit(limit);
        }
        if (call !== undefined) guarded(part, succeed, call, result);
        if (after !== undefined) guarded(part, after, this as object, args, result as object);
        return result;
      },
    };
    return method;
  });
}
