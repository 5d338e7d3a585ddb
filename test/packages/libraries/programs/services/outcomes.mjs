// Uses the rarer parts of each protocol. A case prints the last commands that its trace must have, with their outcomes.

import { Readable } from 'node:stream';
import { mongodb, mysql, nodeRedis, postgresJs, runCases, unique } from './setup.mjs';

function announce(service, outcome, ...names) {
  for (const name of names) console.log(`${service} ${name}: ${outcome}`);
}

const lines = (length) => Readable.from(Array.from({ length }, (_, index) => Buffer.from(`${index}\n`)));

async function useMariaDb(options) {
  const { createConnection } = await import('mariadb');
  const connection = await createConnection({ ...mysql, ...options });
  await connection.query('create temporary table seats (id int)');
  await connection.beginTransaction();
  await connection.batch('insert into seats values (?)', [[1], [2]]);
  for (const id of [1, 2]) await connection.execute('select id from seats where id = ?', [id]);
  await connection.commit();
  await connection.end();
  announce('MySQL', 'succeeded', 'INSERT seats', 'prepare SELECT seats', 'SELECT seats', 'SELECT seats', 'COMMIT');
}

async function useShards(RESP) {
  const [subscriber, publisher] = [await nodeRedis({ RESP }), await nodeRedis({ RESP })];
  const channel = unique('shard');
  const { promise, resolve } = Promise.withResolvers();
  await subscriber.subscribe(['a', 'b'], () => {});
  await subscriber.sSubscribe(channel, resolve);
  await subscriber.unsubscribe();
  await publisher.sPublish(channel, 'text');
  await promise;
  await subscriber.ping();
  await subscriber.sUnsubscribe();
  for (const client of [subscriber, publisher]) client.destroy();
  announce('Redis', 'succeeded', 'SUBSCRIBE', 'SSUBSCRIBE', 'UNSUBSCRIBE', 'SPUBLISH', 'PING', 'SUNSUBSCRIBE');
}

async function useMongoDb(options) {
  const { MongoClient } = await import('mongodb');
  const client = new MongoClient(mongodb.url, { maxPoolSize: 1, ...options });
  const seats = client.db(unique('shop')).collection('seats');
  await seats.insertOne({ _id: 1, text: 'x'.repeat(20_000) });
  await seats.insertOne({ _id: 1 }).catch(() => {});
  await seats.insertOne({ _id: 2 }, { writeConcern: { w: 0 } });
  await seats.findOne({ _id: 1 });
  // Closing the client would send a further command.
  setImmediate(() => process.exit());
}

await runCases({
  async mariadb() {
    await useMariaDb({});
  },
  async mariadbWithEofs() {
    await useMariaDb({ keepEof: true });
  },
  async longFileAndResults() {
    const { createConnection } = await import('mysql2/promise');
    const connection = await createConnection({ ...mysql, multipleStatements: true });
    await connection.query('create temporary table seats (id int)');
    await connection.query({ sql: "load data local infile 'seats' into table seats", infileStreamFactory: () => lines(600) });
    await connection.query("select id from seats; select concat(repeat('x', 9000000)), repeat('y', 9000000)");
    await connection.query('select id from seats; select id from missing').catch(() => {});
    await connection.changeUser({ user: mysql.user });
    await connection.commit();
    await connection.end();
    announce('MySQL', 'succeeded', 'LOAD', 'SELECT seats');
    announce('MySQL', 'failed', 'SELECT seats');
    announce('MySQL', 'succeeded', 'COMMIT');
  },
  async shardsInResp2() {
    await useShards(2);
  },
  async shardsInResp3() {
    await useShards(3);
  },
  async copyAndCursor() {
    const sql = await postgresJs({ max: 1 });
    await sql`create temporary table seats (id int)`;
    const copy = await sql`copy seats from stdin`.writable();
    await new Promise((resolve) => lines(10).pipe(copy).on('finish', resolve));
    for await (const _rows of sql`select id from seats`.cursor(3));
    await sql`delete from seats`;
    await sql.end();
    announce('Postgres', 'succeeded', 'COPY seats', 'SELECT seats', 'DELETE seats');
  },
  async mongodb() {
    await useMongoDb({});
    announce('MongoDB', 'failed', 'insert seats');
    announce('MongoDB', 'succeeded', 'find seats');
  },
  async mongodbCompressed() {
    await useMongoDb({ compressors: ['zlib'] });
    announce('MongoDB', 'unknown', 'command', 'command', 'command', 'command');
  },
});
