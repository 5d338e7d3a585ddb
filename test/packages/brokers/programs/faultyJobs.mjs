// Two jobs lose an update of a row. A third goes on after its timeout, and writes.

import { setTimeout as sleep } from 'node:timers/promises';
import Bull from 'bull';
import pg from 'pg';
import { host, ports } from './flows.mjs';

const pool = new pg.Pool({ host, port: ports.postgres, user: 'postgres' });
await pool.query('create table stock (id int primary key, amount int); create table mails (id int); insert into stock values (1, 10)');
const queue = new Bull(`faulty${process.pid}`, { redis: { host, port: ports.redis } });

const bothHaveRead = Promise.withResolvers();
let readers = 0;
queue.process('sell', 2, async function sell() {
  const { rows } = await pool.query('select amount from stock where id = $1', [1]);
  if (++readers === 2) bothHaveRead.resolve();
  await bothHaveRead.promise;
  await pool.query('update stock set amount = $1 where id = $2', [rows[0].amount - 1, 1]);
});
await Promise.all([await queue.add('sell', {}), await queue.add('sell', {})].map((job) => job.finished()));

const expired = new Promise((resolve) => queue.once('failed', resolve));
const written = Promise.withResolvers();
queue.process('mail', async function mail() {
  await expired;
  await sleep(200);
  await pool.query('insert into mails values ($1)', [1]);
  written.resolve();
});
await queue.add('mail', {}, { timeout: 50 });
await written.promise;
await pool.end();
// Closing the queue right after a job can throw within Bull.
process.exit();
