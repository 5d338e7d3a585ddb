// Two processes take the same job, because the lock of FOR UPDATE ends with its statement.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const pool = new pg.Pool();

async function work(delayMs) {
  await sleep(delayMs);
  const { rows } = await pool.query('select * from jobs where due < $1 for update skip locked', [new Date(Date.now() + 60_000)]);
  await sleep(1000);
  await pool.query('delete from jobs where id = $1', [rows[0].id]);
}

if (process.send) {
  process.send('ready');
  const [delayMs] = await once(process, 'message');
  await work(delayMs);
  process.disconnect();
} else {
  await pool.query('create table jobs (id int primary key, due timestamptz default now())');
  await pool.query('insert into jobs (id) values (1)');
  const workers = [fork(import.meta.filename), fork(import.meta.filename)];
  await Promise.all(workers.map((worker) => once(worker, 'message')));
  for (const [at, worker] of workers.entries()) worker.send(at * 400);
  await Promise.all(workers.map((worker) => once(worker, 'exit')));
  process.exitCode = 1;
}
await pool.end();
