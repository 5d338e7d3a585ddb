// Each case is one request, with a wait that is easy to give to the wrong command.

import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { pgPool, runCases } from './setup.mjs';

const slow = 'SELECT pg_sleep(0.3) FROM pg_am LIMIT 1';

async function awaitedLater(pool) {
  const rows = pool.query(slow);
  await sleep(50);
  await rows; // awaitedLater waits
}

async function sleepsFirst(pool) {
  pool.query('SELECT pg_sleep(0.35) FROM pg_class LIMIT 1', () => {});
  await sleep(60);
  await pool.query('SELECT length(pg_sleep(0.06)::text) FROM pg_am LIMIT 1'); // sleepsFirst waits
}

async function besideUnawaited(pool) {
  await new Promise((resolve) => pool.query(slow, () => setTimeout(resolve, 1)));
}

async function failsLate(pool) {
  try {
    await pool.query('SELECT 1 / length(pg_sleep(0.3)::text) FROM pg_am LIMIT 1'); // failsLate waits
  } catch {}
}

async function sleepsInAtomics(pool) {
  const rows = pool.query('SELECT * FROM pg_am');
  setImmediate(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300));
  await pool.query('SELECT pg_sleep(0.01) FROM pg_am LIMIT 1');
  await rows;
}

async function byAnotherName(pool) {
  async function load() {
    await sleep(1);
    await pool.query(slow); // byAnotherName waits
  }
  const handler = load;
  await handler();
}

/** The answer only frees the connection. */
async function besideCallback(pool) {
  await new Promise((resolve) => {
    pool.query(slow, () => {});
    setTimeout(() => resolve(takeConnection(pool)), 50);
  });
}

async function takeConnection(pool) {
  const client = await pool.connect();
  client.release();
}

const connectTo = (pool) => pool.connect();

async function inWrapper(pool) {
  const client = await connectTo(pool);
  const settle = async (promise) => await promise; // inWrapper waits
  await settle(client.query(slow));
  client.release();
}

async function inRequest(handle) {
  const pool = await pgPool({ max: 1 });
  await pool.query('SELECT 1');
  const server = createServer((_, response) => handle(pool).then(() => response.end()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [response] = await once(get({ host: '127.0.0.1', port: server.address().port, path: `/${handle.name}`, agent: false }), 'response');
  response.resume();
  server.close();
  await pool.end();
}

const handlers = [awaitedLater, sleepsFirst, besideUnawaited, failsLate, sleepsInAtomics, byAnotherName, besideCallback, inWrapper];
await runCases(Object.fromEntries(handlers.map((handle) => [handle.name, () => inRequest(handle)])));
