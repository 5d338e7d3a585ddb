// Records the statements of `node:sqlite` and better-sqlite3 as commands.

import { type Feature, shared } from '../../../sources/feature.ts';
import { watchSqliteLoads } from '../../../sources/sqlite.ts';
import { QueryRecorder } from './queryRecorder.ts';
import { SqliteClasses } from './wrapClasses.ts';

const recorderOf = shared((tracer) => new QueryRecorder(tracer));

export const sqliteCommands: Feature = {
  name: 'SQLite',
  level: 'full',
  start(tracer) {
    // There, the scheduler runs statements of its own.
    if (tracer.isSimulated) return;
    watchSqliteLoads(tracer, (databases, statements, library) => {
      const classes = new SqliteClasses(recorderOf(tracer), library);
      classes.wrapDatabases(databases);
      classes.wrapStatements(statements);
    });
  },
};
