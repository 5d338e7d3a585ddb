// Notices that the program loads `node:sqlite` or the addon of better-sqlite3, and then records their statements as commands.

import type { DatabaseSync } from 'node:sqlite';
import { apply, hasOwn, isProxy } from '../../../base/intrinsics.ts';
import { type Method, observe } from '../../../base/patch.ts';
import { dataProperty, isObject } from '../../../base/properties.ts';
import { type Feature, shared, type Tracer } from '../../../sources/feature.ts';
import { QueryRecorder } from './queryRecorder.ts';
import { SqliteClasses } from './wrapClasses.ts';

const part = 'SQLite';
// Captured at startup, because the program may replace it.
const { getBuiltinModule } = process;

export const sqliteCommands: Feature = {
  name: part,
  level: 'full',
  start(tracer) {
    // There, the scheduler runs statements of its own.
    if (tracer.isSimulated) return;
    tracer.loading?.triggers.add(part, /^node:sqlite$/, () => wrapBuiltIn(tracer));
    observe(part, process, 'getBuiltinModule', {
      after: (_self, args) => args[0] === 'node:sqlite' && wrapBuiltIn(tracer),
      raisesLimit: true,
    });
    observe(part, process, 'dlopen', { after: (_self, args) => wrapAddon(tracer, dataProperty(args[0], 'exports')), raisesLimit: true });
  },
};

const recorderOf = shared((tracer) => new QueryRecorder(tracer));

const wrapBuiltIn = shared((tracer): void => {
  const sqlite = getBuiltinModule('node:sqlite');
  if (sqlite === undefined) return;
  const { location } = sqlite.DatabaseSync.prototype;
  const classes = new SqliteClasses(recorderOf(tracer), {
    isOpen: (database) => hasFlag(database, 'isOpen'),
    isInTransaction: (database) => (database as DatabaseSync).isTransaction,
    fileOf: (database) => apply(location, database, []) ?? '',
    columns: sqlite.StatementSync.prototype.columns,
  });
  classes.wrapDatabases(sqlite.DatabaseSync.prototype);
  classes.wrapStatements(sqlite.StatementSync.prototype);
});

/** The addon is recognized by its classes, because a bundler can rename its file. */
function wrapAddon(tracer: Tracer, addon: unknown): void {
  const databases = prototypeOf(addon, 'Database');
  const statements = prototypeOf(addon, 'Statement');
  if (databases === undefined || statements === undefined || prototypeOf(addon, 'StatementIterator') === undefined) return;
  const classes = new SqliteClasses(recorderOf(tracer), {
    isOpen: (database) => hasFlag(database, 'open'),
    isInTransaction: (database) => (database as { readonly inTransaction: boolean }).inTransaction,
    fileOf: (database) => (dataProperty(database, 'memory') ? '' : `${dataProperty(database, 'name')}`),
    columns: dataProperty(statements, 'columns') as Method,
  });
  classes.wrapDatabases(databases);
  classes.wrapStatements(statements);
}

function prototypeOf(addon: unknown, name: string): object | undefined {
  const exported = dataProperty(addon, name);
  return typeof exported === 'function' ? exported.prototype : undefined;
}

/** The flags are native getters of each database itself. The receiver of a wrong call can be anything. */
function hasFlag(database: unknown, name: string): boolean {
  return isObject(database) && !isProxy(database) && hasOwn(database, name) && (database as Record<string, unknown>)[name] === true;
}
