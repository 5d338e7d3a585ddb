// The numbers of connections in `history`.

import { expect, it } from 'vitest';
import { reportHistory } from '../../../src/cli/check/historyReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';

const options = { node: process.execPath };

it('history counts the connections of SQLite from 1', async () => {
  const source = `import { DatabaseSync } from 'node:sqlite';
    for (const database of [new DatabaseSync('shop.db'), new DatabaseSync('shop.db')]) {
      database.exec('CREATE TABLE IF NOT EXISTS seats (id)');
      database.prepare('SELECT id FROM seats').all();
    }`;
  const { trace } = await recordSource('main.mjs', source, ['--level=full'], options);
  const { steps } = reportHistory(loadTrace(trace).trace, 'seats').things[0];
  expect([...new Set(steps.map(({ message }) => /connection (\d+)/.exec(message)?.[1]))]).toEqual(['1', '2']);
});
