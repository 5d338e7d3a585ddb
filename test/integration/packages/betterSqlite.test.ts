// Traces better-sqlite3 with the program that e2e/backends/sqlite.test.ts uses for node:sqlite.

import { join } from 'node:path';
import { it } from 'vitest';
import { root } from '../../e2e/support/runs.ts';
import { checkSqlite } from '../../support/sqliteCases.ts';

it('records each statement of better-sqlite3 without its values, and changes no output or error', () =>
  checkSqlite(process.execPath, join(root, 'test/packages/mappers/node_modules/better-sqlite3')));
