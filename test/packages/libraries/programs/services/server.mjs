// A server that makes two queries for each request, for test/bench.

import { createServer } from 'node:http';
import { pgPool } from './setup.mjs';

const pool = await pgPool();
createServer(async (_request, response) => {
  const { rows } = await pool.query('select amname from pg_am where oid = $1', [403]);
  const { rowCount } = await pool.query('select oid from pg_am where amname = $1', [rows[0].amname]);
  response.end(`${rowCount}`);
}).listen(0, '127.0.0.1', function () {
  console.log(this.address().port);
});
