// Twenty loops read and update rows of Postgres. Arguments: the number of commands, and that of rows.

import { createRequire } from 'node:module';

const { Pool } = createRequire(new URL('../../packages/libraries/', import.meta.url))('pg');
const [commands, rows] = process.argv.slice(2).map(Number);
const loops = 20;
const pool = new Pool({ ...JSON.parse(process.env.POSTGRES), max: loops });

async function deposit(id) {
  const account = await pool.query('SELECT balance FROM accounts WHERE id = $1', [id]);
  await pool.query('UPDATE accounts SET balance = $1 WHERE id = $2', [account.rows[0].balance + 1, id]);
}

async function loop(number) {
  for (let job = number; job < commands / 2; job += loops) await deposit(1 + (job % rows));
}

await pool.query('DROP TABLE IF EXISTS accounts');
await pool.query('CREATE UNLOGGED TABLE accounts (id int PRIMARY KEY, balance int)');
await pool.query('INSERT INTO accounts SELECT generate_series(1, $1::int), 0', [rows]);
await Promise.all(Array.from({ length: loops }, (_, number) => loop(number)));
await pool.end();
