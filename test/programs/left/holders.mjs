// Each comment is an entry of what is left. With an argument, the program runs until it is stopped.
import { EventEmitter, once } from 'node:events';
import { createDatabase, createLimit, waitInExported, waitInside } from 'library';

class Pool {
  #waiters = [];
  take = () => new Promise((resolve) => this.#waiters.push(resolve));
}

export const feed = new EventEmitter();
const limit = createLimit();
const pool = new Pool();
const byToken = {};
const gate = new Promise(() => {});
const stop = new AbortController();
const clients = new Set([new EventEmitter()]);
const jobs = [];
const database = createDatabase();
const calls = [
  async () => await limit(() => {}), // wait: … Its promise … settled through: the field queue of limit (library, holders.mjs:11).
  async () => await once(feed, 'alert'), // wait: … Its promise … settled through: a listener for "alert" on feed.
  async () => await pool.take(), // wait: … Its promise … settled through: pool.#waiters (holders.mjs:12).
  async () => await new Promise((resolve) => (byToken[process.env.SECRET] = resolve)), // wait: … Its promise … settled through: byToken (holders.mjs:13).
  async () => await new Promise((resolve) => stop.signal.addEventListener('abort', resolve)), // wait: … Its promise … settled through: a listener on stop…
  async () => await once([...clients][0], 'alert'), // wait: … Its promise … settled through: a listener for "alert" on clients[…] (holders.mjs:16).
  async () => await new Promise((resolve) => jobs.push({ resolve })), // wait: … Its promise … settled through: jobs (holders.mjs:17).
  async () => await waitInside(), // wait: … Its promise … settled through: the package library.
  async () => await waitInExported(), // wait: … Its promise … settled through: the field queue of an instance of Waiters (library).
  async () => await database.query(), // wait: … Its promise … settled through: the field client.waiting of database (library, holders.mjs:18), or a timer.
  async () => await new Promise((resolve) => (globalThis.fired = setTimeout(() => resolve.length, 1))), // wait: … Its promise … settled through: fired…
  async () => await new Promise((resolve) => jobs.push({ resolve }, setTimeout(resolve, 1e6).unref() && 0)), // wait: … Its promise … settled through: jobs (holders.mjs:17), or a timer.
  async () => await new Promise(() => {}), // wait: … Nothing can settle its promise any more.
  async () => await gate, // wait: … Nothing can settle its promise any more.
];
for (const call of calls) void call();
globalThis.retained = calls;
if (process.argv[2] !== undefined) {
  setInterval(() => {}, 1e6); // handle: The process is kept open by an interval.
  setTimeout(() => console.log(process.pid), 1200);
}
