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
    // The parser passes on a body before the first microtask of the handler.
    const options = kind === 'atOnce' ? { method: 'POST', body: 'body' } : {};
    const urlOf = (name) => `http://127.0.0.1:${server.address().port}/${kind}/${name}`;
    await Promise.all(names.map(async (name) => (await fetch(urlOf(name), options)).text()));
    // The work that the requests have left running ends before the next kind begins.
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  server.close();
  close();
}

main();
