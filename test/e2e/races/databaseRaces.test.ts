// The races of SQL, and their correct look-alikes, in a plain run on SQLite.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { expectAnnounced, sqlRaces } from '../../support/databaseRaces.ts';
import { seed } from '../../support/seed.ts';
import { recordProgram } from '../../support/serviceCases.ts';
import { byEffort } from '../../support/thorough.ts';
import { falseAmong, judgeGenerated } from '../../support/transactionPrograms.ts';
import { lazily } from '../support/inTurn.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const run = lazily(() =>
  recordSource(
    'main.mjs',
    `import { DatabaseSync } from 'node:sqlite';
    import { runRaces } from '${pathToFileURL(sqlRaces)}';
    const database = new DatabaseSync(':memory:');
    await runRaces(async (sql, values = []) => database.prepare(sql)[sql.startsWith('SELECT') ? 'all' : 'run'](...values));
    database.prepare('SELECT * FROM tags a NATURAL JOIN tags b').all();`,
    ['--level=full'],
  ),
);

const checked = lazily(async () => {
  const { cwd, trace } = await run();
  return { cwd, trace, ...JSON.parse((await runCliHere(cwd, 'check', '--json', trace)).stdout) };
});

it('tells each race at its line, and no look-alike', async () => expectAnnounced(loadTrace((await run()).trace).trace, [sqlRaces]));

it('warns of the races of synchronous statements, and of no look-alike', async () => {
  const program = join(dirname(sqlRaces), 'synchronousRaces.mjs');
  const folder = makeFolder();
  const { trace } = await recordProgram(program, [join(folder, 'shop.db')], { services: {}, folder });
  const announced = readFileSync(program, 'utf8')
    .split('\n')
    .flatMap((line, at) => (/\/\/ (?:error|warning):/.test(line) ? at + 1 : []));
  const warnings = collectFindings(trace).filter(({ rule, severity }) => rule === 'read-await-write' && severity !== 'information');
  expect(warnings.map(({ location }) => location.line).sort()).toEqual(announced);
});

it('says which statement was not checked', async () => {
  const { missing } = await checked();
  expect(missing).toEqual([expect.stringMatching(/not checked for races.*main.mjs:5/)]);
});

it('draws both reads of a lost update before both writes', async () => {
  const { cwd, trace, findings } = await checked();
  const number = findings.findIndex(({ rule }) => rule === 'read-await-write') + 1;
  const { stdout } = await runCliHere(cwd, 'steps', `--finding=${number}`, trace);
  expect(stdout.match(/SELECT|UPDATE/g)).toEqual(['SELECT', 'SELECT', 'UPDATE', 'UPDATE']);
});

it('draws both reads of a result that was used twice', async () => {
  const { cwd, trace, findings } = await checked();
  const number = findings.findIndex(({ message }) => message.includes('only one DELETE')) + 1;
  const { stdout } = await runCliHere(cwd, 'steps', `--finding=${number}`, trace);
  expect(stdout.match(/SELECT|DELETE/g)).toEqual(['SELECT', 'SELECT', 'DELETE', 'DELETE']);
});

it('says that a hot loop has left commands unchecked', async () => {
  const source = `const one = new (require('node:sqlite').DatabaseSync)(':memory:').prepare('SELECT 1');
    for (let count = 0; count < 100_000; count++) one.get();`;
  const { cwd, trace } = await recordSource('main.cjs', source, ['--level=full']);
  const { missing } = JSON.parse((await runCliHere(cwd, 'check', '--json', trace)).stdout);
  expect(missing).toContainEqual(expect.stringContaining('too many commands of databases'));
});

it('warns of no generated run that is serializable', async () => {
  const results = await judgeGenerated('sqlite', seed, byEffort(60, 250), { services: {}, folder: makeFolder() });
  expect(falseAmong(results)).toEqual([]);
  expect(results.filter(({ told }) => told === 'error')).not.toEqual([]);
});

it('says that a driver whose statements are not recorded was not checked', async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/sqlite3'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/sqlite3/index.js'), 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);');
  writeFileSync(join(cwd, 'main.cjs'), "require('sqlite3');");
  const { trace } = await record(['--level=full', 'main.cjs'], { node: process.execPath, cwd });
  const { missing } = JSON.parse((await runCliHere(cwd, 'check', '--json', trace)).stdout);
  expect(missing).toEqual([expect.stringContaining('package sqlite3 are not recorded')]);
});
