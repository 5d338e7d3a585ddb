// Three functions use a client at once, each with a command of its own. Every text that a trace must not contain has the word "hush".

import { ioredis, knexPool, mariadbPool, mongodb, mysqlPool, nodeRedis, pgPool, postgresJs, runCases, times } from './setup.mjs';

const options = JSON.parse(process.env.CLIENT_OPTIONS ?? '{}');
const secret = ['hu', 'sh-7f3a'].join('');

/** Each function is named after what it sends. */
async function compete(first, second, third) {
  async function sendsFirst() {
    await first();
  }
  async function sendsSecond() {
    await second();
  }
  async function sendsThird() {
    try {
      await third();
    } catch {}
  }
  await times(6, async (index) => {
    for (let round = 0; round < 6; round++) await [sendsFirst, sendsSecond, sendsThird][(index + round) % 3]();
  });
}

const statements = [
  `/* ${secret} */ select relname from pg_catalog.pg_class where relname = '${secret}'`,
  `select amname from "pg_am" where amname <> $$from ${secret}$$`,
  `delete from missing where note = '${secret}'`,
];
const competeInSql = (send) => compete(...statements.map((text) => () => send(text)));
const competeInRedis = (send) =>
  compete(
    () => send('set', secret, secret),
    () => send('get', secret),
    () => send('incr', secret),
  );

await runCases({
  async pgPool() {
    const pool = await pgPool({ max: 2, password: secret, ...options });
    await competeInSql((text) => pool.query(`${text} and $1::text is not null`, [secret]));
    await pool.end();
  },
  async pgClient() {
    const client = await (await pgPool(options)).connect();
    await competeInSql((text) => new Promise((resolve, reject) => client.query(text, (error) => (error ? reject(error) : resolve()))));
    client.release(true);
  },
  async knex() {
    const db = await knexPool(2);
    await competeInSql((text) => db.raw(text));
    await db.destroy();
  },
  async postgresJs() {
    const sql = await postgresJs({ max: 2, ...options });
    await compete(
      () => sql`select relname from pg_class where relname = ${secret}`,
      () => sql`select amname from pg_am where amname = ${secret}`,
      () => sql`delete from missing where note = ${secret}`,
    );
    await sql.end();
  },
  async ioredis() {
    const client = await ioredis(options);
    await competeInRedis((verb, ...values) => client[verb](...values));
    await client.call(secret).catch(() => {});
    await client.eval(`return redis.error_reply('${secret.toUpperCase()} ${secret}')`, 0).catch(() => {});
    await client.auth(secret).catch(() => {});
    await client.publish(secret, secret);
    client.disconnect();
  },
  async nodeRedis() {
    const client = await nodeRedis(options);
    await competeInRedis((verb, ...values) => client[verb](...values));
    client.destroy();
  },
  async mysql() {
    const pool = await mysqlPool({ connectionLimit: 2, ...options });
    await compete(
      () => pool.query(`select engine from information_schema.engines where engine <> "${secret}"`),
      () => pool.execute('select id from `information_schema`.`collations` where collation_name <> ?', [secret]),
      () => pool.query('delete from missing where note = ?', [secret]),
    );
    await pool.end();
  },
  async mariadb() {
    const pool = await mariadbPool({ connectionLimit: 2, ...options });
    await compete(
      () => pool.query(`select engine from information_schema.engines where engine <> "${secret}"`),
      () => pool.execute('select id from `information_schema`.`collations` where collation_name <> ?', [secret]),
      () => pool.query('delete from missing where note = ?', [secret]),
    );
    await pool.end();
  },
  async mongodb() {
    const { MongoClient } = await import('mongodb');
    const client = new MongoClient(mongodb.url, { maxPoolSize: 2, ...options });
    const db = client.db('shop');
    await compete(
      () => db.collection('orders').insertOne({ [secret]: secret }),
      () => db.collection('users').findOne({ note: secret }),
      () => db.collection('stock').updateOne({}, { [`$${secret}`]: { note: secret } }),
    );
    await client.close();
  },
});
