// Runs one job that is to add 5 points. Arguments: the library, the handler, the number of attempts, and settings as JSON.

import assert from 'node:assert';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UnrecoverableError } from 'bullmq';
import { Redis } from 'ioredis';
import pg from 'pg';
import { postgres, queues, redis } from './queues.mjs';

const [library, handler, attempts = 3, settings = '{}'] = process.argv.slice(2);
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
  stored: () => once(() => query('SELECT add_points()')),
  scripted: () => once(() => cache.eval("return redis.call('INCRBY', 'counted', 5)", 0)),
  // These calls give no error, so only the next command can end the attempt.
  beforePostgres: () => once(() => void mkdtempSync(join(folder, 'order'))),
  async beforeRedis() {
    if (await cache.exists('done')) return;
    mkdtempSync(join(folder, 'order'));
    await cache.set('done', 1);
  },
  swallowing: () => query('UPDATE points SET total = total + 5').catch(() => {}),
  async givingUp() {
    await once(() => query('UPDATE points SET total = total + 5')).catch(() => Promise.reject(new GiveUp('Ask a person')));
  },
};

class GiveUp extends UnrecoverableError {}

async function once(effect) {
  if ((await query('SELECT id FROM grants')).length > 0) return;
  const result = effect();
  if (result !== undefined) await result;
  await db.query('INSERT INTO grants (id) VALUES ($1)', [1]);
}

await query("CREATE OR REPLACE FUNCTION add_points() RETURNS int LANGUAGE sql AS 'UPDATE points SET total = total + 5 RETURNING total'");
await cache.del('counted', 'done');
const folder = mkdtempSync(join(tmpdir(), 'points'));
await queues[library]('points', handlers[handler], Number(attempts), JSON.parse(settings));
const [{ total }] = await query('SELECT total FROM points');
const elsewhere = Number(await cache.get('counted')) + 5 * readdirSync(folder).length;
rmSync(folder, { recursive: true });
await Promise.all([db.end(), cache.quit()]);
assert.equal(total + elsewhere, 5);
