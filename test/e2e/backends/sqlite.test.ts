// Traces programs that use node:sqlite. integration/packages/betterSqlite.test.ts has the other library.

import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { commandsOf, tableOf } from '../../../src/analysis/attribution/commandFacts.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { transactionsOf } from '../../../src/analysis/services/transactions.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { nodes } from '../../support/nodes.ts';
import { checkSqlite } from '../../support/sqliteCases.ts';
import { record, recordSource } from '../support/record.ts';
import { makeFolder, programs } from '../support/runs.ts';

describe.each(nodes)('node:sqlite on Node.js $version', ({ path: node }) => {
  let trace: Trace;
  beforeAll(async () => {
    const ending = await record(['--level', 'full', join(programs, 'databases/sqliteFile.mjs')], { node, cwd: makeFolder() });
    trace = loadTrace(ending.trace).trace;
  }, 120_000);

  it('records each statement without its values, and changes no output or error', () => checkSqlite(node, ''));

  it('finds a check that is out of date after an await', () => {
    const races = collectFindings(trace).filter(({ rule }) => rule === 'read-await-write');
    expect(races.map(({ location }) => location?.line)).toEqual([14]);
  });

  it('tells databases apart, and recognizes a file in another process', () => {
    const inFile = commandsOf(trace).filter((command) => tableOf(trace, command) === 'seats');
    expect(new Set(inFile.map(({ span }) => trace.spans.thread[span])).size).toBe(2);
    expect(new Set(inFile.map(({ content }) => content!.database)).size).toBe(1);
    expect(new Set(commandsOf(trace).map(({ content }) => content!.database)).size).toBe(3);
  });

  it('samples a hot loop, and keeps both ends of each recorded transaction', () => {
    expect(trace.header.gaps.join()).toContain('samples of its statements');
    const ends = transactionsOf(trace).map(({ begin, commands }) => `${begin.role} ${commands.at(-1)?.role}`);
    expect([...new Set(ends)]).toEqual(['begin commit']);
  });
});

it('tells a frequent race once, although its later statements have no line', async () => {
  const source = `import { DatabaseSync } from 'node:sqlite';
    const db = new DatabaseSync(':memory:');
    db.exec('CREATE TABLE account AS SELECT 1 AS id, 0 AS balance');
    async function deposit(amount) {
      const { balance } = db.prepare('SELECT balance FROM account WHERE id = 1').get();
      await null;
      db.prepare('UPDATE account SET balance = ? WHERE id = 1').run(balance + amount);
    }
    for (let round = 0; round < 1000; round++) await Promise.all([deposit(1), deposit(2)]);`;
  const { trace } = loadTrace((await recordSource('app.mjs', source, ['--level', 'full'])).trace);
  const races = collectFindings(trace).filter(({ rule }) => rule === 'read-await-write');
  expect(races.map(({ location, count }) => [location?.line, count])).toEqual([[7, 1000]]);
});

it('does not take the update of one table for a stale copy of another', async () => {
  const source = `import { DatabaseSync } from 'node:sqlite';
    const db = new DatabaseSync(':memory:');
    db.exec('CREATE TABLE items AS SELECT 1 AS id, 0 AS sold; CREATE TABLE totals AS SELECT 1 AS id, 700 AS cents');
    async function sell(count) {
      const item = db.prepare('SELECT sold FROM items WHERE id = 1').get();
      const total = db.prepare('SELECT cents FROM totals WHERE id = 1').get();
      await null;
      db.prepare('UPDATE items SET sold = ? WHERE id = 1').run(item.sold + count);
      db.prepare('UPDATE totals SET cents = ? WHERE id = 1').run(total.cents + 100 * count);
    }
    await Promise.all([sell(1), sell(2)]);`;
  const { trace } = loadTrace((await recordSource('app.mjs', source, ['--level', 'full'])).trace);
  const races = collectFindings(trace).filter(({ rule }) => rule === 'read-await-write');
  expect(races.map(({ message }) => translateText(message).split(':')[0])).toEqual([
    'An update of items.sold was lost',
    'An update of totals.cents was lost',
  ]);
});
