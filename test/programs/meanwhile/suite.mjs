// Failing tests on one row, one pool, one channel and one lock. Only the first has no concurrent cause.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, beforeEach, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import pLimit from 'p-limit';
import pg from 'pg';

const pool = new pg.Pool();
const [publisher, subscriber] = [new Redis(process.env.REDIS_URL), new Redis(process.env.REDIS_URL)];
await pool.query("create table users (id int primary key, name text); insert into users values (1, '')");

async function rename(name, delayMs = 0) {
  await sleep(delayMs);
  await pool.query('update users set name = $1 where id = $2', [name, 1]);
}
async function readName() {
  return (await pool.query('select name from users where id = $1', [1])).rows[0].name;
}
const server = createServer((request, response) => rename(request.url).then(() => response.end())).listen(0, '127.0.0.1');
await once(server, 'listening');

beforeEach(() => rename('ann'));
after(() => Promise.all([pool.end(), publisher.quit(), subscriber.quit(), server.close()]));

test('expects too much', async () => {
  for (const name of ['bob', 'cy']) await (await fetch(`http://127.0.0.1:${server.address().port}/${name}`)).text();
  assert.equal(await readName(), 'dee');
});

test('reads too early', async (t) => {
  const renamed = rename('eve', 300);
  t.after(() => renamed);
  assert.equal(await readName(), 'eve');
});

test('resets a setting', async (t) => {
  const [first, second] = await Promise.all([pool.connect(), pool.connect()]);
  t.after(() => [first.release(true), second.release(true)]);
  await first.query("set timezone = 'Asia/Tokyo'");
  await second.query('reset timezone');
  const { rows } = await first.query('select name from users where id = $1', [1]);
  assert.equal(rows.length, 0);
});

test('subscribes too late', async () => {
  async function announce() {
    await publisher.publish('news', 'hello');
  }
  async function listen() {
    await sleep(300);
    await subscriber.subscribe('news');
  }
  await Promise.all([announce(), listen()]);
  assert.fail('no news');
});

test('waits for a lock', { timeout: 300 }, async () => {
  const limit = pLimit(1);
  void limit(async () => await sleep(600));
  await limit(async () => await sleep(1));
});
