// Routes that sell a ticket in Postgres. Arguments: a file from which `pg` is found, and the host and the port of the server.

import { createRequire } from 'node:module';
import { post, serve } from './serve.mjs';

const [from, host, port] = process.argv.slice(2);
const { Pool } = createRequire(from)('pg');
const [many, one] = [5, 1].map((max) => new Pool({ host, port, user: 'postgres', max }));
await many.query('DROP TABLE IF EXISTS shows, visits; CREATE TABLE shows AS SELECT 1 AS id, 100 AS seats; CREATE TABLE visits (page text)');

async function atomically(pool, begin, work) {
  const client = await pool.connect();
  try {
    await client.query(begin);
    await work(client);
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  } finally {
    client.release();
  }
}

async function sell(client, suffix = '') {
  const { rows } = await client.query(`SELECT seats FROM shows WHERE id = 1${suffix}`);
  await client.query('UPDATE shows SET seats = $1 WHERE id = 1', [rows[0].seats - 1]);
}

const sellStrictly = () => atomically(many, 'BEGIN ISOLATION LEVEL REPEATABLE READ', sell);
const routes = {
  'in-transaction': () => atomically(many, 'BEGIN', sell),
  async 'after-transaction'() {
    await atomically(many, 'BEGIN', (client) => client.query("INSERT INTO visits (page) VALUES ('tickets')"));
    await sell(many);
  },
  'not-retried': sellStrictly,
  'row-lock': () => atomically(many, 'BEGIN', (client) => sell(client, ' FOR UPDATE')),
  'one-connection': () => atomically(one, 'BEGIN', sell),
  retried: () => sellStrictly().catch(sellStrictly),
};
const url = await serve(routes);
for (const name of Object.keys(routes)) await post(`${url}/${name}`);
await Promise.all([many.end(), one.end()]);
