// A request adds a job within its transaction, so the job finds no row. The worker is still serving when it is stopped.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import pg from 'pg';

const pool = new pg.Pool();
const connection = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null });
const queue = new Queue('mail', { connection });
await pool.query('create table orders (id int primary key)');

async function sendMail({ data }) {
  const { rows } = await pool.query('select id from orders where id = $1', [data.id]);
  if (rows.length === 0) throw new Error('no order');
}
await new Worker('mail', sendMail, { connection }).waitUntilReady();

async function placeOrder(_, response) {
  const client = await pool.connect();
  await client.query('begin');
  await client.query('insert into orders (id) values ($1)', [7]);
  await queue.add('confirm', { id: 7 });
  await sleep(1000);
  await client.query('commit');
  client.release();
  response.end();
}

const server = createServer(placeOrder).listen(0, '127.0.0.1');
await once(server, 'listening');
await (await fetch(`http://127.0.0.1:${server.address().port}/orders`, { method: 'POST' })).text();
server.close();
setTimeout(() => process.kill(process.pid, 'SIGINT'), 1500).unref();
