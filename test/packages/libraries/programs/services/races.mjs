// Races and locks in real servers. A comment has the start of the finding that its line must get; no other line gets one.
// `overlap` stands for a cycle without any sign that a write has relied on a read.

import { setTimeout as sleep } from 'node:timers/promises';
import { overlap, runRaces } from '../../../../programs/databases/sqlRaces.mjs';
import { ioredis, mongodb, mysqlPool, pgPool, runCases } from './setup.mjs';

async function inTransaction(connect, work) {
  const client = await connect();
  await client.query('BEGIN');
  try {
    await work(client);
    await client.query('COMMIT');
  } catch {
    await client.query('ROLLBACK');
  }
  client.release();
}

async function locks(pool, connect) {
  await pool.query('CREATE TABLE purses (id int PRIMARY KEY, coins int)');
  await pool.query('INSERT INTO purses VALUES (1, 5), (2, 5)');
  await overlap((n, both) =>
    inTransaction(connect, async (client) => {
      await client.query(`UPDATE purses SET coins = coins - 1 WHERE id = ${n}`);
      await both();
      await client.query(`UPDATE purses SET coins = coins + 1 WHERE id = ${3 - n}`); // postgres mysql warning: Deadlock in
    }),
  );
}

await runCases({
  async postgres() {
    const pool = await pgPool();
    await runRaces(async (sql, values) => {
      let count = 0;
      const text = sql.replaceAll('?', () => `$${++count}`);
      return (await pool.query(text, values)).rows;
    });
    await locks(pool, () => pool.connect());
    for (const [isolation, lock] of [
      ['READ COMMITTED', 'FOR UPDATE'],
      ['SERIALIZABLE', ''],
    ])
      await overlap((n, both) =>
        inTransaction(pool.connect.bind(pool), async (client) => {
          await client.query(`SET TRANSACTION ISOLATION LEVEL ${isolation}`);
          const { rows } = await client.query(`SELECT coins FROM purses WHERE id = 1 ${lock}`);
          if (lock === '') await both();
          await client.query('UPDATE purses SET coins = $1 WHERE id = 1', [rows[0].coins + n]);
        }),
      );
  },

  async heldRow() {
    const pool = await pgPool();
    await pool.query('CREATE TABLE parcels AS SELECT 1 AS id, 0 AS weight');
    const other = await pool.connect();
    let waiting;
    async function weigh() {
      await other.query('UPDATE parcels SET weight = 2 WHERE id = 1');
      other.release();
    }
    await inTransaction(pool.connect.bind(pool), async function ship(client) {
      await client.query('SELECT * FROM parcels WHERE id = 1 FOR UPDATE');
      waiting = weigh();
      await sleep(2000);
    });
    await waiting;
  },

  async remedies() {
    const pool = await pgPool();
    await pool.query('CREATE TABLE hits (page text PRIMARY KEY, n int); CREATE TABLE outbox AS SELECT generate_series(1, 24) AS id');
    await overlap(async (_, both) => {
      const { rows } = await pool.query("SELECT n FROM hits WHERE page = 'a'");
      await both();
      if (rows.length === 0) await pool.query("INSERT INTO hits (page, n) VALUES ('a', 1) ON CONFLICT (page) DO UPDATE SET n = hits.n + 1");
    });
    await overlap(async (n, both) => {
      const { rows } = await pool.query("SELECT n FROM hits WHERE page = 'b'");
      await both();
      if (rows.length > 0) return await pool.query('INSERT INTO hits (page) VALUES ($1)', [n]);
      await pool.query("INSERT INTO hits (page) VALUES ('b') ON CONFLICT DO NOTHING");
      await pool.query('INSERT INTO hits (page) VALUES ($1)', [n]);
    });
    await overlap(async (_, both) => {
      const client = await pool.connect();
      for (let batch = 0; batch < 2; batch++) {
        await client.query('BEGIN');
        const { rows } = await client.query('SELECT id FROM outbox ORDER BY id LIMIT 6 FOR UPDATE SKIP LOCKED');
        await both();
        if (rows.length > 0) for (const { id } of rows) await client.query('DELETE FROM outbox WHERE id = $1', [id]);
        await client.query('COMMIT');
      }
      client.release();
    });
  },

  async sessions() {
    const pool = await pgPool();
    await pool.query(`CREATE SCHEMA shop; CREATE TABLE shop.tills AS SELECT 1 AS id, 0 AS n; CREATE TABLE tills AS TABLE shop.tills;
      CREATE TABLE meters AS SELECT unnest('{t1,t2}'::text[]) AS owner, 1 AS id, 0 AS n; ALTER TABLE meters ENABLE ROW LEVEL SECURITY;
      CREATE ROLE t1 LOGIN; CREATE ROLE t2 LOGIN; CREATE ROLE app LOGIN; GRANT ALL ON meters TO PUBLIC;
      CREATE POLICY own ON meters USING (owner IN (current_user, current_setting('app.tenant', true)))`);
    async function open(options, ...start) {
      const client = new pool.Client({ database: 'postgres', ...pool.options, ...options });
      await client.connect();
      if (start.length > 0) await client.query(...start);
      return client;
    }
    const inShop = { options: '-c search_path=shop,public' };
    const apart = [
      async (n) => [await open({ user: 'app' }, `SET app.tenant = t${n}`), 'meters'],
      async (n) => [await open({ user: 'app' }, 'SELECT set_config($1, $2, false)', ['app.tenant', `t${n}`]), 'meters'],
      async (n) => [await open({ user: 'app', options: `-c app.tenant=t${n}` }), 'meters'],
      async (n) => [await open({}, `SET ROLE t${n}`), 'meters'],
      async (n) => [await open({ user: `t${n}` }), 'meters'],
      async () => [await open({}, 'CREATE TEMP TABLE tills AS SELECT 1 AS id, 0 AS n'), 'tills'],
      async (n) => [await open(inShop), n === 1 ? 'tills' : 'public.tills'],
    ];
    for (const start of apart)
      await overlap(async (n, both) => {
        const [client, table] = await start(n);
        const { rows } = await client.query(`SELECT n FROM ${table} WHERE id = 1`);
        await both();
        await client.query(`UPDATE ${table} SET n = $1 WHERE id = 1`, [rows[0].n + 1]);
        await client.end();
      });
    await overlap(async (n, both) => {
      const client = await open(n === 1 ? inShop : {});
      const table = n === 1 ? 'tills' : 'shop.tills';
      const { rows } = await client.query(`SELECT n FROM ${table} WHERE id = 1`);
      await both();
      await client.query(`UPDATE ${table} SET n = $1 WHERE id = 1`, [rows[0].n + n]); // sessions error: An update of tills.n was lost
      await client.end();
    });
    await overlap(async (n, both) => {
      const client = await open({ user: 'app' }, 'SELECT set_config($1, $2, false)', ['app.tenant', 't1']);
      const { rows } = await client.query('SELECT n FROM meters WHERE id = 1');
      await both();
      await client.query('UPDATE meters SET n = $1 WHERE id = 1', [rows[0].n + n]); // sessions error: An update of meters.n was lost
      await client.end();
    });
  },

  async retries() {
    const pool = await pgPool();
    await pool.query('CREATE TABLE shelves AS SELECT generate_series(1, 2) AS id, 0 AS n');
    const change = 'UPDATE shelves SET n = $1 WHERE id = $2';
    const order = (n, both) =>
      inTransaction(pool.connect.bind(pool), async (client) => {
        await client.query(change, [0, n]);
        await both();
        await client.query(change, [0, 3 - n]); // retries warning: Deadlock in
      });
    await overlap(order);
    await order(1, () => {});
    await order(2, () => {});
    await overlap(async (n, both) => {
      for (let attempt = 1, isDone = false; !isDone; attempt++)
        await inTransaction(pool.connect.bind(pool), async (client) => {
          await client.query(`LOCK TABLE shelves IN ${attempt === 1 ? 'ROW SHARE' : 'EXCLUSIVE'} MODE`);
          await client.query(change, [attempt, n]);
          await both();
          await client.query(change, [attempt, 3 - n]); // retries information: Deadlock in
          isDone = true;
        });
    });
  },

  async twoHolders() {
    const pool = await pgPool();
    await pool.query('CREATE TABLE crates AS SELECT generate_series(1, 2) AS id, 0 AS n');
    const clients = [await pool.connect(), await pool.connect(), await pool.connect()];
    for (const id of [1, 2]) {
      await clients[id].query('BEGIN');
      await clients[id].query(`UPDATE crates SET n = 1 WHERE id = ${id}`);
    }
    await clients[0].query("SET lock_timeout = '50ms'");
    await clients[0].query('UPDATE crates SET n = 2 WHERE id = 2').catch(() => {}); // twoHolders error: Deadlock
    for (const client of clients) client.release(true);
  },

  async mysql() {
    const pool = await mysqlPool();
    await runRaces(async (sql, values) => (await pool.execute(sql, values))[0]);
    await locks(pool, () => pool.getConnection());
    await pool.end();
  },

  async redis() {
    const [redis, pool] = [await ioredis(), await pgPool()];
    await pool.query('CREATE TABLE prices AS SELECT 1 AS id, 5 AS cents');
    await overlap(async (n, both) => {
      const list = JSON.parse((await redis.get('list')) ?? '[]');
      await both();
      await redis.set('list', JSON.stringify([...list, n])); // redis error: An update of a value in Redis was lost
    });
    await overlap(async (_, both) => {
      if (Number(await redis.get('used')) >= 1) return;
      await both();
      await redis.incr('used'); // redis error: A check of a value in Redis
    });
    await overlap(async (n, both) => {
      while (!(await redis.set('lease', n, 'PX', 20, 'NX'))) await sleep(10); // redis warning: A lock in Redis expired
      await both();
      await redis.del('lease'); // redis overlap
    });
    await overlap(async (n) => {
      while (!(await redis.set('longLease', n, 'EX', 600, 'NX'))) await sleep(10);
      await redis.del('longLease');
    });
    await overlap(async (_, both) => {
      if (Number(await redis.get('hits')) >= 1) return;
      await both();
      const [[, hits]] = await redis.multi().incr('hits').exec(); // redis overlap
      return hits <= 1;
    });
    await overlap(async (n, both) => {
      if (await redis.get('page')) return;
      await both();
      await redis.set('page', n); // redis information: Several calls found the same key missing
    });
    await overlap(async (_, both) => {
      const page = await redis.get('page');
      await both();
      await redis.del('page'); // redis overlap
      return page;
    });
    const store = { get: (key) => redis.hgetall(key), set: (key, fields) => redis.hset(key, fields) };
    await overlap(async (n, both) => {
      const all = await store.get('options');
      await both();
      if (all[n] === String(n)) return;
      await store.set('options', { [n]: n }); // redis overlap
    });
    const cached = async (key) => await redis.get(key);
    await overlap(async (n, both) => {
      if (!(await cached('list'))) return;
      await both();
      await pool.query('INSERT INTO prices (id) VALUES ($1)', [10 + n]);
      await redis.del('list'); // redis overlap
    });
    const removed = Promise.withResolvers();
    await overlap(async (n, both) => {
      const hits = await redis.get('hits');
      await both();
      if (n === 2) return removed.resolve(await redis.del('hits'));
      await removed.promise;
      await redis.set('hits', hits); // redis error: An update of a value in Redis was lost
    });
    const cleared = Promise.withResolvers();
    async function show(both) {
      const { rows } = await pool.query('SELECT cents FROM prices WHERE id = 1');
      await both();
      await cleared.promise;
      await redis.set('price', JSON.stringify(rows[0])); // redis error: A stale value was put into the cache
    }
    async function change(both) {
      await both();
      await pool.query('UPDATE prices SET cents = 7 WHERE id = 1');
      await redis.del('price');
      cleared.resolve();
    }
    await overlap((n, both) => (n === 1 ? show(both) : change(both)));
    await new Promise((done) => pool.query('DELETE FROM prices', () => setImmediate(done)));
    await redis.quit();
  },

  async mongodb() {
    const { MongoClient } = await import('mongodb');
    const client = await MongoClient.connect(mongodb.url);
    const posts = client.db('races').collection('posts');
    await posts.insertOne({ slug: 'a', likes: 0, tags: [] });
    await overlap(async (n, both) => {
      const post = await posts.findOne({ slug: 'a' });
      await both();
      await posts.updateOne({ _id: post._id }, { $set: { likes: post.likes + n } }); // mongodb error: An update of posts.likes was lost
    });
    await overlap(async (_, both) => {
      if (await posts.findOne({ slug: 'b' })) return;
      await both();
      await posts.insertOne({ slug: 'b' }); // mongodb error: Two calls passed the check
    });
    await overlap(async (_, both) => {
      if ((await posts.findOne({ slug: 'a' })).tags.includes('red')) return;
      await both();
      await posts.updateOne({ slug: 'a' }, { $addToSet: { tags: 'red' } }); // mongodb information: A check of posts.tags
    });
    await posts.insertOne({ slug: 'c', fans: [], turnout: 0, wallet: { coins: 0 } });
    await overlap(async (n, both) => {
      const post = await posts.findOne({ slug: 'c' });
      await both();
      await posts.updateOne({ _id: post._id }, { $set: { 'wallet.coins': post.wallet.coins + n } }); // mongodb error: An update of posts.wallet.coins
    });
    await overlap(async (_, both) => {
      if ((await posts.findOne({ slug: 'c' })).fans.includes('ann')) return;
      await both();
      await posts.updateOne({ slug: 'c' }, { $push: { fans: 'ann' } }); // mongodb error: A check of posts.fans
    });
    await overlap(async (n, both) => {
      const { fans } = await posts.findOne({ slug: 'c' });
      await both();
      await posts.updateOne({ slug: 'c' }, { $push: { fans: n }, $set: { turnout: fans.length + 1 } }); // mongodb error: An update of posts.turnout
    });
    await client.close();
  },
});
