// Notices the databases of SQLite, whose native code writes files and reads the clock by itself.

import type { DatabaseSync } from 'node:sqlite';
import { fileURLToPath } from 'node:url';
import { intercept, interceptNew } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';
import { evaluateName, type FileExpression, findFileExpressions, writablePathOf } from './statementFiles.ts';

interface FileListener {
  /** Gets each file that SQLite opens for writing. */
  readonly onWritable?: (path: string) => void;
  /** Gets the name of a use of SQLite that can change any file, and may throw to prevent it. */
  readonly onUnknown?: (name: string) => void;
}

interface DatabaseListener extends FileListener {
  /** This listener is not called for the databases that it creates with `Database`. `path` is as the program has given it. */
  readonly onOpen?: (database: DatabaseSync, Database: typeof DatabaseSync, path: unknown) => void;
}

/** These are the methods of a prepared statement, or of a store of tagged templates, that take its parameters. */
const takesParameters = ['run', 'get', 'all', 'iterate'];

/** Returns the prototype of all databases, unless this Node.js has no SQLite. */
export function watchDatabases({ binding }: Internals, listener: DatabaseListener): DatabaseSync | undefined {
  const { onOpen, onWritable } = listener;
  if (process.versions.sqlite === undefined) return undefined;
  const sqlite = binding('sqlite');
  // Node.js 26.11 renamed the class.
  const className = 'Database' in sqlite ? 'Database' : 'DatabaseSync';
  const Database = sqlite[className] as typeof DatabaseSync;
  const readOnly = new WeakSet<object>();
  const givenPaths = new WeakMap<object, unknown>();
  const noteOpen = (database: DatabaseSync): void => {
    const path = database.location();
    if (path && !readOnly.has(database)) onWritable?.(path);
    onOpen?.(database, Database, givenPaths.get(database));
  };
  interceptNew(sqlite, className, (target, args, newTarget) => {
    const database = Reflect.construct(target, args, newTarget) as DatabaseSync;
    givenPaths.set(database, args[0]);
    if ((args[1] as Methods | undefined)?.readOnly === true) readOnly.add(database);
    if (database.isOpen) noteOpen(database);
    return database;
  });
  intercept(Database.prototype, 'open', (open, database, args) => {
    Reflect.apply(open, database, args);
    noteOpen(database as DatabaseSync);
  });
  intercept(sqlite, 'backup', (backup, self, args) => {
    const result = Reflect.apply(backup, self, args);
    onWritable?.(args[1] instanceof URL ? fileURLToPath(args[1]) : String(args[1]));
    return result;
  });
  watchFurtherFiles(Database.prototype, listener);
  return Database.prototype;
}

/** Even a database in memory reaches files through its statements and its extensions. Both libraries have the same names for these calls. */
function watchFurtherFiles(prototype: object, listener: FileListener): void {
  const { onWritable, onUnknown } = listener;
  if (onWritable === undefined && onUnknown === undefined) return;
  const report = (expressions: readonly FileExpression[], args: readonly unknown[]): void => {
    for (const expression of expressions) reportFile(evaluateName(expression, args), listener);
  };
  before(prototype, 'exec', ([sql]) => report(findFileExpressions(String(sql)), []));
  before(prototype, 'loadExtension', () => onUnknown?.('sqlite-extension'));
  intercept(prototype, 'prepare', (prepare, database, args) => {
    const statement = Reflect.apply(prepare, database, args) as object;
    const expressions = findFileExpressions(String(args[0]));
    if (expressions.length > 0) watchParameters(statement, (parameters) => report(expressions, parameters));
    return statement;
  });
  const watchedStores = new WeakSet<object>();
  intercept(prototype, 'createTagStore', (create, database, args) => {
    const store = Reflect.apply(create, database, args) as object;
    // The tracer wraps the same prototype at the first store, and a method of the store itself would bypass that.
    const methods: object = Object.getPrototypeOf(store);
    if (watchedStores.has(methods)) return store;
    watchedStores.add(methods);
    watchParameters(methods, ([texts, ...values]) => Array.isArray(texts) && report(findFileExpressions(texts.join('?')), values));
    return store;
  });
}

/** `name` is undefined if only SQLite can compute it. */
function reportFile(name: string | undefined, { onWritable, onUnknown }: FileListener): void {
  if (name === undefined) return onUnknown?.('sqlite-computed-path');
  const path = writablePathOf(name);
  if (path !== undefined) onWritable?.(path);
}

function watchParameters(statement: object, onRun: (parameters: readonly unknown[]) => void): void {
  let bound: readonly unknown[] | undefined;
  before(statement, 'bind', (args) => (bound = args));
  for (const method of takesParameters) before(statement, method, (args) => onRun(bound ?? args));
}

function before(owner: object, method: string, listener: (args: readonly unknown[]) => unknown): void {
  intercept(owner, method, (call, self, args) => {
    listener(args);
    return Reflect.apply(call, self, args);
  });
}

/** Gets the file of `localStorage` when the program first asks for it. An assignment to one of its properties can't be observed. */
export function watchLocalStorage({ module }: Internals, onWritable: (path: string) => void): void {
  const property = Object.getOwnPropertyDescriptor(globalThis, 'localStorage');
  if (property?.get === undefined) return;
  const path = (module('internal/options').getOptionValue as (name: string) => string | undefined)('--localstorage-file');
  if (!path || path === ':memory:') return;

  intercept(property, 'get', (get, self) => {
    onWritable(path);
    return get.call(self);
  });
  Object.defineProperty(globalThis, 'localStorage', property);
}

/** Watches better-sqlite3. Its addon is recognized by its classes, because a bundler can rename it. */
export function watchAddonDatabases(listener: FileListener): void {
  const { onWritable } = listener;
  intercept(process, 'dlopen', (load, self, args) => {
    const result = Reflect.apply(load, self, args);
    const addon = (args[0] as { readonly exports?: Methods }).exports;
    if (typeof addon?.Database !== 'function' || typeof addon.StatementIterator !== 'function') return result;

    const { prototype } = addon.Database;
    watchFurtherFiles(prototype, listener);
    before(prototype, 'backup', ([, , path]) => onWritable?.(String(path)));
    interceptNew(addon, 'Database', (target, given, newTarget) => {
      const [path, , isInMemory, isReadOnly] = given;
      if (!isInMemory && !isReadOnly) onWritable?.(String(path));
      return Reflect.construct(target, given, newTarget);
    });
    return result;
  });
}
