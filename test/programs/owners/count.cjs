// Sends two requests to the package `counter`: concurrently, or with the argument `inTurn` one after the other.

const { once } = require('node:events');
const { openPool } = require('client');
const { serve } = require('counter');

async function main() {
  const isInTurn = process.argv[2] === 'inTurn';
  const { pool, close } = await openPool(Number(process.env.REDIS_PORT));
  await pool.send('SET', 'count', '5');
  const server = serve(pool, isInTurn ? 0 : 2);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const post = async () => (await fetch(`http://127.0.0.1:${server.address().port}/count`, { method: 'POST' })).text();
  await (isInTurn ? post().then(post) : Promise.all([post(), post()]));
  server.close();
  close();
}

main();
