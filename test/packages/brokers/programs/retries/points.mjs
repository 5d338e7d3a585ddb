// Runs one job that is to add 5 points. Arguments: the library, the handler, and the number of attempts.

import assert from 'node:assert';
import { Redis } from 'ioredis';
import pg from 'pg';
import { postgres, queues, redis } from './queues.mjs';

const [library, handler, attempts = 3] = process.argv.slice(2);
const db = new pg.Pool(postgres);
const cache = new Redis(redis);
const query = async (text) => (await db.query(text)).rows;
await query('DROP TABLE IF EXISTS points, grants; CREATE TABLE points AS SELECT 0 AS total; CREATE TABLE grants (id int PRIMARY KEY)');
await cache.del('lock');
await cache.set('pending', 5);
let isMailDown = true;

const handlers = {
  async adding() {
    await query('UPDATE points SET total = total + 5');
    await cache.set('notified', 1);
  },
  async guarded() {
    const client = await db.connect();
    try {
      await client.query('BEGIN');
      const { rowCount } = await client.query('INSERT INTO grants (id) VALUES (1) ON CONFLICT DO NOTHING');
      if (rowCount > 0) await client.query('UPDATE points SET total = total + 5');
      await client.query('COMMIT');
    } finally {
      client.release();
    }
  },
  async locked() {
    if (!(await cache.set('lock', 1, 'PX', 60_000, 'NX'))) return;
    await query('UPDATE points SET total = 5').finally(() => cache.del('lock'));
  },
  async taking() {
    const [[, pending]] = await cache.multi().get('pending').del('pending').exec();
    if (pending) await query('UPDATE points SET total = 5');
  },
  async poisoned() {
    await query('UPDATE points SET total = 5');
    await query('INSERT INTO grants (id) VALUES (1)');
    if (!isMailDown) return;
    isMailDown = false;
    throw new Error('The mail server is down');
  },
  async inner() {
    await query('WITH added AS (UPDATE points SET total = total + 5 RETURNING total) SELECT total FROM added');
  },
};
await queues[library]('points', handlers[handler], Number(attempts));
const [{ total }] = await query('SELECT total FROM points');
await Promise.all([db.end(), cache.quit()]);
assert.equal(total, 5);
