// Blocked connections, queues and loops, with their healthy twins. A comment names the case that must have a finding at its line, and the rule.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { ioredis, knexPool, nodeRedis, pgPool, postgresJs, redis, runCases, stopSoon, times, unique } from './setup.mjs';

const jobs = unique('jobs');

async function serveOnce(handler) {
  const server = createServer(handler).listen(0, '127.0.0.1');
  await once(server, 'listening');
  await (await fetch(`http://127.0.0.1:${server.address().port}/orders`)).text();
  server.close().closeAllConnections();
}

async function itemsOf(pool, order) {
  return await pool.query('select relname from pg_class where oid = $1', [order.oid]);
}

async function register(pool, table, between) {
  const { rowCount } = await pool.query(`select * from ${table}`);
  await between();
  if (rowCount < 2) await pool.query(`insert into ${table} values (1)`); // registersAtOnce registersInTransactions: read-await-write
}

async function createUsers(pool) {
  const table = `users${process.pid}`;
  await pool.query(`create table if not exists ${table} (id int)`);
  return table;
}

await runCases({
  async registersAtOnce() {
    const pool = await pgPool();
    const [table, bothRead] = [await createUsers(pool), Promise.withResolvers()];
    let reads = 0;
    await Promise.all([1, 2].map(() => register(pool, table, () => (++reads === 2 ? bothRead.resolve() : bothRead.promise))));
  },
  async registersInTransactions() {
    const pool = await pgPool();
    const [table, bothRead] = [await createUsers(pool), Promise.withResolvers()];
    await pool.query(`delete from ${table}`);
    let reads = 0;
    const transact = async (client) => {
      await client.query('begin');
      await register(client, table, () => (++reads === 2 ? bothRead.resolve() : bothRead.promise));
      await client.query('commit');
      client.release();
    };
    await Promise.all([1, 2].map(async () => transact(await pool.connect())));
  },
  async registersInTurn() {
    const pool = await pgPool();
    const table = await createUsers(pool);
    await register(pool, table, () => {});
    await register(pool, table, () => {});
  },
  async blockedIoredis() {
    const client = await ioredis();
    const consume = async () => await client.blpop(jobs, 0); // blockedIoredis: behind-blocking-command
    const produce = async () => await client.rpush(jobs, 'resize');
    stopSoon();
    await Promise.all([consume(), produce()]);
  },
  async blockedNodeRedis() {
    const client = await nodeRedis();
    const ping = async () => await client.get(jobs);
    const consume = async () => await client.blPop(jobs, 0); // blockedNodeRedis: behind-blocking-command
    const produce = async () => await client.rPush(jobs, 'resize');
    stopSoon();
    await Promise.all([ping(), consume(), produce()]);
  },
  async delayedByRead() {
    const client = await ioredis();
    const follow = async () => await client.xread('BLOCK', 700, 'STREAMS', jobs, '$'); // delayedByRead: behind-blocking-command
    const count = async () => await client.incr(unique('views'));
    await Promise.all([follow(), count()]);
    client.disconnect();
  },
  async queuedInPool() {
    const pool = await pgPool({ max: 4 });
    const save = async (id) => await pool.query('select $1::int', [id]);
    await Promise.all(Array.from({ length: 1200 }, (_, id) => id).map(save)); // queuedInPool: unbounded-concurrency
  },
  async queuedDirectly() {
    const sql = await postgresJs({ max: 2 });
    await Promise.all(Array.from({ length: 2000 }, (_, id) => sql`select ${id}::int`)); // queuedDirectly: unbounded-concurrency
    await sql.end();
  },
  async queuedUntilTimeout() {
    const db = await knexPool(2, { acquireConnectionTimeout: 1000 });
    const save = async () => await db.raw('select pg_sleep(0.05)');
    await Promise.allSettled(Array.from({ length: 200 }).map(save)); // queuedUntilTimeout: unbounded-concurrency
    await db.destroy();
  },
  async queryPerRow() {
    const pool = await pgPool();
    const { rows } = await pool.query('select oid from pg_class limit 12');
    for (const row of rows) row.items = await itemsOf(pool, row); // queryPerRow: sequential-awaits
  },
  async getPerItem() {
    const client = await ioredis();
    await serveOnce(async (_request, response) => {
      for (let id = 0; id < 15; id++) response.write(`${await client.get(`price:${id}`)}`); // getPerItem: sequential-awaits
      response.end();
    });
    client.disconnect();
  },

  async slowStatement() {
    const client = await (await pgPool()).connect();
    const archive = async () => {
      await client.query('begin');
      await client.query('select amname from pg_am, pg_sleep(0.3)');
      await client.query('commit');
    };
    await archive();
    client.release();
  },
  async slowQuery() {
    const pool = await pgPool({ max: 1 });
    const report = async () => await pool.query('select pg_sleep(0.3)');
    const check = async () => await pool.query('select relname from pg_class, pg_sleep(0.1)');
    await pool.query('select missing from pg_am').catch(() => {});
    await Promise.all([report(), check()]);
  },
  async ownConnection() {
    const [client, blocking] = [await ioredis(), await ioredis()];
    const produce = async () => await client.rpush(jobs, await sleep(300, 'resize'));
    await Promise.all([blocking.blpop(jobs, 0), produce()]);
    await blocking.pipeline().blpop(jobs, 0.3).get(jobs).exec();
    await client.multi().blpop(jobs, 0).get(jobs).exec();
    await Promise.all([blocking.blpop(jobs, 0.3), blocking.quit(), client.quit()]);
  },
  async idleWorker() {
    const { Worker } = await import('bullmq');
    const subscriber = await nodeRedis();
    await subscriber.subscribe(jobs, () => {});
    await new Worker(jobs, async () => {}, { connection: redis, drainDelay: 1 }).waitUntilReady();
    stopSoon();
  },
  async limitedCalls() {
    const [pool, { default: pLimit }] = [await pgPool({ max: 4 }), await import('p-limit')];
    const limit = pLimit(4);
    await times(1200, (id) => limit(async () => await pool.query('select $1::int', [id])));
    const client = await ioredis();
    await times(2000, (id) => client.get(`price:${id}`));
    client.disconnect();
  },
  async pagesAndPolls() {
    const pool = await pgPool();
    await serveOnce(async (_request, response) => {
      for (let last = 0, page = 0; page < 12; page++)
        last = (await pool.query('select oid from pg_class where oid > $1 order by oid limit 5', [last])).rows.at(-1).oid;
      for (let round = 0; round < 12; round++) {
        await pool.query('select relname from pg_class limit 1');
        await sleep(30);
      }
      response.end();
    });
  },
});
