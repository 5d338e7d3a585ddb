// Routes on SQLite, and a client that calls one after the other. It prints the status that it gets from each.

import { randomUUID } from 'node:crypto';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { post, serve } from './serve.mjs';

const db = new DatabaseSync(':memory:');
const get = (sql, ...values) => db.prepare(sql).get(...values);
const run = (sql, ...values) => db.prepare(sql).run(...values).changes;
db.exec(`CREATE TABLE guests (mail text); CREATE TABLE members (mail text UNIQUE); CREATE TABLE bookings (court int);
  CREATE TABLE courts (id int, slots int, state text, code text, seen int)`);

const bank = await serve({ charge: () => 200 });
const charge = () => post(`${bank}/charge`);
const pause = () => sleep(5);
const court = async () => {
  const row = get('SELECT * FROM courts WHERE id = 1');
  await pause();
  return row;
};
const names = new Set();
let line = Promise.resolve();
let attempts = 0;
let bookers = 0;
let seconds = Math.round(Date.now() / 1000);
let visits = 0;
let logins = 0;

async function join(table) {
  const known = db.prepare(`SELECT mail FROM ${table} WHERE mail = 'ann'`).get();
  if (known) return 409;
  await pause();
  db.prepare(`INSERT INTO ${table} (mail) VALUES ('ann')`).run();
  return 201;
}

async function takeSlot() {
  const { slots } = db.prepare('SELECT slots FROM courts WHERE id = 1').get();
  await pause();
  db.prepare('UPDATE courts SET slots = ? WHERE id = 1').run(slots - 1);
}

async function close(effect, refusal) {
  if ((await court()).state !== 'open') return refusal;
  await effect();
  run("UPDATE courts SET state = 'closed' WHERE id = 1");
}

const routes = {
  'two-rows': () => join('guests'),
  'fails-at-once': () => join('members'),
  'lost-update': takeSlot,
  'charged-twice': () => close(charge, 409),
  async 'code-used-twice'() {
    if ((await court()).code !== 'secret') return 401;
    run('UPDATE courts SET code = ? WHERE id = 1', randomUUID());
  },
  async replaced() {
    run('DELETE FROM bookings WHERE court = 1');
    await pause();
    run('INSERT INTO bookings (court) VALUES (1)');
  },
  'in-test-transaction': () => join('guests'),
  async 'time-as-text'() {
    const { id } = get('SELECT id, code FROM courts WHERE id = 1');
    await pause();
    run('UPDATE courts SET code = ? WHERE id = ?', ++logins > 2 ? 'at ten' : 'at nine', id);
  },
  async 'one-active'() {
    run('UPDATE bookings SET court = 0 WHERE court = 1');
    await pause();
    run('INSERT INTO bookings (court) VALUES (1)');
  },
  async 'asks-to-retry'() {
    const { slots } = await court();
    return run('UPDATE courts SET slots = ? WHERE id = 1 AND slots = ?', slots - 1, slots) === 1 ? 200 : 503;
  },
  'other-status': () => join('members').catch(() => 422),
  'plain-insert': async () => void run('INSERT INTO bookings (court) VALUES (1)'),
  async 'no-await'() {
    run('UPDATE courts SET slots = ? WHERE id = 1', get('SELECT slots FROM courts WHERE id = 1').slots - 1);
  },
  async 'stock-of-two'() {
    if ((await court()).slots < 1 || run('UPDATE courts SET slots = slots - 1 WHERE id = 1 AND slots > 0') === 0) return 409;
    run('INSERT INTO bookings (court) VALUES (1)');
  },
  async timestamp() {
    if (await court()) run('UPDATE courts SET seen = ? WHERE id = 1', ++visits > 2 ? ++seconds : seconds);
  },
  async 'found-later'() {
    if (get("SELECT mail FROM members WHERE mail = 'ann'")) return 200;
    run("INSERT INTO members (mail) VALUES ('ann')");
    return 201;
  },
  'closed-twice': () => close(pause, 409),
  'charged-quietly': () => close(charge, 200),
  mutex() {
    line = line.then(takeSlot);
    return line;
  },
  async 'rate-limit'() {
    if (++attempts > 2) return 429;
    run('INSERT INTO bookings (court) VALUES (1)');
  },
  'in-memory': async () => void names.add('ann'),
  async disturbed() {
    if ((await court()).state !== 'open') return 409;
    run('INSERT INTO bookings (court) VALUES (1)');
    // The court closes after both copies have booked it, and before the next request.
    if (++bookers === 2) closeSoon();
    await closed;
  },
  async 'not-understood'() {
    db.exec('DELETE FROM bookings; INSERT INTO bookings (court) VALUES (2)');
  },
};

// Work that no request has started, such as that of another client.
const { promise: isDue, resolve: closeSoon } = Promise.withResolvers();
const closed = isDue.then(() => sleep(0)).then(async () => void run("UPDATE courts SET state = 'closed' WHERE id = 1"));

const url = await serve({ ...routes, reads: court, writes: routes['plain-insert'] });
for (const name of Object.keys(routes)) {
  for (const table of ['guests', 'members', 'bookings', 'courts']) run(`DELETE FROM ${table}`);
  run("INSERT INTO courts VALUES (1, 2, 'open', 'secret', 0)");
  if (name === 'in-test-transaction') db.exec('BEGIN');
  console.log(name, (await post(`${url}/${name}`)).status);
  if (db.isTransaction) db.exec('ROLLBACK');
}
for (const name of ['reads', 'writes']) await fetch(`${url}/${name}`);
