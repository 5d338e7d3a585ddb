// Each client stores a row, reads it, and changes it. Every text that a trace must not contain has the word "hush".

import { ioredis, mariadbPool, mongodb, mysqlPool, nodeRedis, pgPool, postgresJs, runCases } from './setup.mjs';

const secret = ['hu', 'sh'].join('');
const note = `${secret}'s café`;
const noteLiteral = `'${secret}''s café'`;
const table = `CREATE TEMPORARY TABLE notes (id int, note varchar(40) DEFAULT '${secret}', done bool, due date, rest int)`;

/** `send` takes a statement with `?` for each parameter. */
async function useSql(send) {
  await send(table);
  await send(`INSERT INTO notes /* ${secret} */ VALUES (-7, ${noteLiteral}, TRUE, '2020-02-03', NULL) -- ${secret}`);
  // The second time, a client can omit what it has prepared.
  for (let round = 0; round < 2; round++) await send('SELECT * FROM notes WHERE id = ? AND note = ? AND done = ?', [-7, note, true]);
  await send(`SELECT '${secret}', count(*) FROM notes WHERE id = 0`);
  await send('UPDATE notes SET rest = ? WHERE note = ?', [-7, note]);
  await send('DELETE FROM notes WHERE id = ?', [0]);
}

function numbered(text) {
  let count = 0;
  return text.replaceAll('?', () => `$${++count}`);
}

async function useMysql(pool, method) {
  const connection = await pool.getConnection();
  await useSql((text, values) => connection[method](text, values));
  await connection.release();
  await pool.end();
}

async function useRedis(send) {
  await send('AUTH', secret).catch(() => {});
  await send('SET', secret, note, 'px', '60000');
  await send('SET', secret, note, 'nx');
  await send('EVAL', `return ARGV[1] -- ${secret}`, '1', secret, note);
  await send('GETDEL', secret);
}

await runCases({
  async pg() {
    const pool = await pgPool({ password: secret });
    const client = await pool.connect();
    await useSql((text, values) => client.query(numbered(text), values));
    client.release(true);
  },
  async postgresJs() {
    const sql = await postgresJs({ max: 1, fetch_types: false });
    await useSql((text, values) => sql.unsafe(numbered(text), values, { prepare: true }));
    await sql.end();
  },
  mysqlText: async () => useMysql(await mysqlPool(), 'query'),
  mysqlPrepared: async () => useMysql(await mysqlPool(), 'execute'),
  mariadbText: async () => useMysql(await mariadbPool({ connectionLimit: 1 }), 'query'),
  mariadbPrepared: async () => useMysql(await mariadbPool({ connectionLimit: 1 }), 'execute'),
  async ioredis() {
    const client = await ioredis({ protocol: 2 });
    await useRedis((...words) => client.call(...words));
    client.disconnect();
  },
  async nodeRedis() {
    const client = await nodeRedis({ RESP: 3 });
    await useRedis((...words) => client.sendCommand(words));
    client.destroy();
  },
  async mongodb() {
    const { MongoClient } = await import('mongodb');
    const client = new MongoClient(mongodb.url);
    const notes = client.db(secret).collection('notes');
    const tags = [{ [secret]: secret }];
    await notes.insertOne({ _id: 7, tags, due: new Date(0), rest: null, [note]: 7 }, { comment: secret });
    await notes.find({ _id: { $in: [7] } }).toArray();
    await notes.updateOne({ _id: 7 }, { $set: { rest: tags } });
    await notes.findOneAndDelete({ _id: 7 });
    await notes.find({ note: new RegExp(secret) }).toArray();
    await client.close();
  },
});
