// With `--import`, lets SQLite report a full disk when a file needs more than ten pages.

import { DatabaseSync } from 'node:sqlite';

const { exec } = DatabaseSync.prototype;
DatabaseSync.prototype.exec = function (sql) {
  exec.call(this, sql.startsWith('BEGIN') ? `PRAGMA max_page_count = 10; ${sql}` : sql);
};
