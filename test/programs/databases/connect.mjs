// Opens connections for interleave.mjs, to the server that the first argument names.

import { createRequire } from 'node:module';

const require = createRequire(new URL('../../packages/libraries/', import.meta.url));
const options = () => JSON.parse(process.env.SERVICES)[process.argv[2]];

let sqlite;

const connectors = {
  async postgres() {
    const client = new (require('pg').Client)(options());
    await client.connect();
    const query = async (sql, values) => {
      let count = 0;
      const text = sql.replaceAll('?', () => `$${++count}`);
      return (await client.query(text, values)).rows;
    };
    await query("SET deadlock_timeout = '200ms'");
    return { query, isRetryable: ({ code }) => code === '40001' || code === '40P01', close: () => client.end() };
  },

  async mysql() {
    const client = await require('mysql2/promise').createConnection(options());
    const query = async (sql, values) => (await client.query(sql, values))[0];
    return { query, isRetryable: ({ errno }) => errno === 1213, close: () => client.end() };
  },

  /** Both calls share it, so they can have no transactions. */
  async sqlite() {
    sqlite ??= new (require('node:sqlite').DatabaseSync)(':memory:');
    const query = async (sql, values = []) => sqlite.prepare(sql)[sql.startsWith('SELECT') ? 'all' : 'run'](...values);
    return { query, isRetryable: () => false, close: () => {} };
  },
};

export const connect = connectors[process.argv[2]];

/** The statements that start a transaction. `level`: `none` for no transaction, or `default`. */
export function begin(level) {
  if (level === 'none') return [];
  if (level === 'default') return ['BEGIN'];
  return process.argv[2] === 'mysql' ? [`SET TRANSACTION ISOLATION LEVEL ${level}`, 'BEGIN'] : [`BEGIN ISOLATION LEVEL ${level}`];
}
