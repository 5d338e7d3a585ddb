// Starts a worker whose jobs only a package handles, and waits for it.

const { openPool } = require('client');
const { work } = require('graphile-worker/dist/worker.js');

async function main() {
  const { pool, close } = await openPool(Number(process.env.REDIS_PORT));
  await work(pool, ['TTL', 'TYPE']);
  close();
}

main();
