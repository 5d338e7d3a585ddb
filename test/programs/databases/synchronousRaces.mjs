// Races with the synchronous statements of SQLite, and with its temporary tables. A comment marks each line with a race.

import { DatabaseSync } from 'node:sqlite';
import { overlap } from './sqlRaces.mjs';

const file = process.argv[2];
const database = new DatabaseSync(file);
database.exec(`CREATE TABLE names (name text PRIMARY KEY); CREATE TABLE gifts (n int); CREATE TABLE seats (show int);
  CREATE TABLE shows (id int, free int); INSERT INTO shows VALUES (1, 50);
  CREATE TABLE purses (id int, coins int); INSERT INTO purses VALUES (1, 100)`);
const find = database.prepare('SELECT name FROM names WHERE name = ?');
const add = database.prepare('INSERT INTO names (name) VALUES (?) ON CONFLICT DO NOTHING');
const give = database.prepare('INSERT INTO gifts (n) VALUES (?)');

await overlap(async function onlyIfNew(n, both) {
  const row = find.get('a');
  await both();
  if (row) return;
  add.run('a'); // error: Two calls acted
  give.run(n);
});
const pay = database.prepare('UPDATE purses SET coins = coins - ? WHERE id = 1');
// This error is not that of a constraint.
database.exec('PRAGMA query_only = 1');
await (async () => pay.run(1))().catch(() => database.exec('PRAGMA query_only = 0'));
await overlap(async function overdraw(_, both) {
  const { coins } = database.prepare('SELECT coins FROM purses WHERE id = 1').get();
  await both();
  if (coins >= 80) pay.run(80); // warning: A check of purses.coins
});
await overlap(async function inBothBranches(n, both) {
  const row = find.get('b');
  await both();
  if (!row) {
    add.run('b');
    give.run(n);
  } else give.run(n);
});
await overlap(async function afterTheBranch(n, both) {
  const row = find.get('c');
  await both();
  if (!row) add.run('c');
  give.run(n);
});
await overlap(async function ifAdded(n, both) {
  const row = find.get('d');
  await both();
  if (row) return;
  const { changes } = add.run('d');
  give.run(changes * n);
});
await overlap(async function behindCounter(_, both) {
  const { taken } = database.prepare('SELECT count(*) AS taken FROM seats WHERE show = 1').get();
  if (taken >= 50) return;
  await both();
  if (database.prepare('UPDATE shows SET free = free - 1 WHERE id = 1 AND free > 0').run().changes === 0) return;
  database.prepare('INSERT INTO seats (show) VALUES (1)').run();
});
await overlap(async function besideAny(_, both) {
  const { taken } = database.prepare('SELECT count(*) AS taken FROM seats WHERE show = 1').get();
  await both();
  if (taken === 0) return;
  database.prepare('INSERT INTO seats (show) VALUES (?)').run(1);
});
await overlap(async function onlyTheFirst(_, both) {
  const { taken } = database.prepare('SELECT count(*) AS taken FROM seats WHERE show = 2').get();
  await both();
  if (taken > 0) return;
  database.prepare('INSERT INTO seats (show) VALUES (2)').run(); // error: Two calls passed the check
});
await overlap(async function inOwnTable(_, both) {
  const own = new DatabaseSync(file);
  own.exec('CREATE TEMP TABLE baskets (id int, n int); INSERT INTO baskets VALUES (1, 1)');
  const { n } = own.prepare('SELECT n FROM baskets WHERE id = 1').get();
  await both();
  own.prepare('UPDATE baskets SET n = ? WHERE id = 1').run(n + 1);
});
