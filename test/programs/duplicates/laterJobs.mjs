// Each order starts a job from a timer. The jobs write only after the client has its response. The argument names the route.

import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { post, serve } from './serve.mjs';

const db = new DatabaseSync(':memory:');
db.exec('CREATE TABLE orders (item text); CREATE TABLE stock (id int PRIMARY KEY, n int); INSERT INTO stock VALUES (1, 9)');
const allStarted = Promise.withResolvers();

async function order(job) {
  await sleep(1);
  db.prepare('INSERT INTO orders VALUES (?)').run('pen');
  if (job === undefined) return;
  const timer = setInterval(() => {
    if (!isAnswered) return;
    clearInterval(timer);
    void job();
  }, 5);
}

let started = 0;
async function racing() {
  const { n } = db.prepare('SELECT n FROM stock WHERE id = 1').get();
  if (++started === 3) allStarted.resolve();
  await allStarted.promise;
  db.prepare('UPDATE stock SET n = ? WHERE id = 1').run(n - 1);
}

async function atomic() {
  db.prepare('UPDATE stock SET n = n - 1 WHERE id = 1').run();
}

let isAnswered = false;
const url = await serve({ plain: () => order(), racing: () => order(racing), atomic: () => order(atomic) });
await post(`${url}/plain`);
await post(`${url}/${process.argv[2]}`);
isAnswered = true;
