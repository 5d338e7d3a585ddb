// Notices the databases of SQLite, whose native code writes files and reads the clock by itself.

import type { DatabaseSync } from 'node:sqlite';
import { fileURLToPath } from 'node:url';
import { intercept, interceptNew } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';

interface DatabaseListener {
  /** This listener is not called for the databases that it creates with `Database`. `path` is as the program has given it. */
  readonly onOpen?: (database: DatabaseSync, Database: typeof DatabaseSync, path: unknown) => void;
  /** Gets each file that SQLite opens for writing. */
  readonly onWritable?: (path: string) => void;
}

/** Returns the prototype of all databases, unless this Node.js has no SQLite. */
export function watchDatabases({ binding }: Internals, { onOpen, onWritable }: DatabaseListener): DatabaseSync | undefined {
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
  return Database.prototype;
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

/** Gets each file that better-sqlite3 is about to open for writing. Its addon is recognized by its classes, because a bundler can rename it. */
export function watchAddonDatabases(onWritable: (path: string) => void): void {
  intercept(process, 'dlopen', (load, self, args) => {
    const result = Reflect.apply(load, self, args);
    const addon = (args[0] as { readonly exports?: Methods }).exports;
    if (typeof addon?.Database !== 'function' || typeof addon.StatementIterator !== 'function') return result;

    interceptNew(addon, 'Database', (target, given, newTarget) => {
      const [path, , isInMemory, isReadOnly] = given;
      if (!isInMemory && !isReadOnly) onWritable(String(path));
      return Reflect.construct(target, given, newTarget);
    });
    return result;
  });
}
