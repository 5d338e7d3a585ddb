// Sends four concurrent requests of each kind in its arguments to the package `framework`.

const { once } = require('node:events');
const { openPool } = require('client');
const { serve } = require('framework');

const names = ['ttl', 'type', 'strlen', 'exists'];

async function main() {
  const { pool, close } = await openPool(Number(process.env.REDIS_PORT));
  const server = serve(pool, names.length, (name) => fetch(`${process.env.OTHER_URL}/${name.toLowerCase()}`));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  for (const kind of process.argv.slice(2)) {
    await Promise.all(names.map(async (name) => (await fetch(`http://127.0.0.1:${server.address().port}/${kind}/${name}`)).text()));
    // The work that the requests have left running ends before the next kind begins.
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  server.close();
  close();
}

main();
