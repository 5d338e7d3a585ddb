// Checks that a database of `node:sqlite` depends on nothing but the order of its calls: not on a file, on chance or on a real clock.

import type { DatabaseSync } from 'node:sqlite';
import { intercept } from '../../tracer/base/patch.ts';
import { watchDatabases } from '../files/databases.ts';
import type { Internals } from '../internals.ts';

interface DatabaseListener {
  /** Gets the name of what keeps the search from trying all orders. */
  readonly onUnordered: (name: string) => void;
  readonly onChance: () => void;
  /** Gets the classes, prototypes and methods that use a database, again whenever the tracer may have wrapped some. */
  readonly onParts: (parts: readonly unknown[]) => void;
}

/** Codes of SQLite's authorizer. */
const allowed = 0;
const attachAction = 24;
const fileDatabase = 'an SQLite database in a file';
/** A database calls what these methods get in later steps. */
const keepsCallback = /^(?:function|aggregate|createModule|setAuthorizer)$/;
const { random } = Math;

/** Call it before the program loads `node:sqlite`. All databases together are one location of a footprint. */
export function watchMemoryDatabases(internals: Internals, listener: DatabaseListener): void {
  const { onUnordered } = listener;
  const authorize = (action: number, file: string | null): number => {
    if (action === attachAction && !isPrivate(file)) onUnordered(fileDatabase);
    return allowed;
  };
  const onOpen = (database: DatabaseSync, _Database: unknown, path: unknown): void => {
    if (!isPrivate(path)) return onUnordered(fileDatabase);
    // Without an authorizer, `ATTACH` and `VACUUM INTO` would open files unseen.
    if (setAuthorizer === undefined) return onUnordered('node:sqlite');
    setAuthorizer.call(database, authorize);
    replaceRandomFunctions(database, listener);
    listener.onParts(listParts(internals));
  };
  const prototype = watchDatabases(internals, { onOpen, onWritable: () => onUnordered(fileDatabase) });
  const setAuthorizer = prototype?.setAuthorizer;
  if (prototype === undefined) return;
  watchExtensions(prototype, onUnordered);
  listener.onParts(listParts(internals));
}

function listParts({ binding }: Internals): readonly unknown[] {
  const exported = Object.values(binding('sqlite')).filter((each) => typeof each === 'function');
  const prototypes: readonly object[] = exported.flatMap(({ prototype }) => prototype ?? []);
  return [...exported, ...prototypes, ...prototypes.flatMap(listMethods)];
}

function listMethods(prototype: object): readonly unknown[] {
  const keys = Reflect.ownKeys(prototype).filter((key) => !keepsCallback.test(String(key)));
  return keys.map((key) => Reflect.getOwnPropertyDescriptor(prototype, key)!.value).filter((each) => typeof each === 'function');
}

/** Whether no other connection can open the database. A URI can name one in memory that the process shares. */
function isPrivate(path: unknown): boolean {
  return path === ':memory:' || path === '';
}

/** The program's own authorizer would replace ours. */
function watchExtensions(prototype: DatabaseSync, onUnordered: (name: string) => void): void {
  for (const name of ['setAuthorizer', 'loadExtension', 'enableLoadExtension'])
    intercept(prototype, name, (call, self, args) => {
      onUnordered(`${name} of node:sqlite`);
      return Reflect.apply(call, self, args);
    });
}

/** The authorizer is not asked about the functions in the default of a column, so they are replaced instead. */
function replaceRandomFunctions(database: DatabaseSync, { onChance }: DatabaseListener): void {
  const drawBytes = (length: number): Uint8Array => {
    onChance();
    return Uint8Array.from({ length }, () => random() * 256);
  };
  database.function('random', () => new DataView(drawBytes(8).buffer).getBigInt64(0));
  database.function('randomblob', (length) => drawBytes(Math.max(1, Math.trunc(Number(length)) || 1)));
}
