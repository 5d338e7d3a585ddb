// The error of one service fails the two before it. A fourth route survives that failure, and then has an error of its own.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { DatabaseSync } from 'node:sqlite';

const database = new DatabaseSync(':memory:');
database.exec("create table orders (id integer primary key); insert into orders values (1)");

async function serve(handle) {
  const server = createServer(async (request, response) => {
    try {
      response.end(await handle(request.url));
    } catch {
      response.writeHead(500).end();
    }
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

async function call(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`The service responded with ${response.status}`);
  return response.text();
}

const stock = await serve(async (path) => {
  if (path === '/health') return '{';
  database.exec('insert into orders values (1)'); // finds: request-failed: 2 of 2 GET /reserve responded with 500: Error [ERR_SQLITE_ERROR]: UNIQUE constraint failed: orders.id
});
const orders = await serve(() => call(`${stock}/reserve`));
const gateway = await serve(async (path) => {
  if (path === '/checkout') return call(`${orders}/order`);
  const text = await call(`${stock}/reserve`).catch(() => call(`${stock}/health`));
  return JSON.parse(text); // finds: request-failed: GET /status responded with 500: SyntaxError…
});
for (const path of ['/checkout', '/status']) await (await fetch(gateway + path)).text();
