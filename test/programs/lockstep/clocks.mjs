// Prints how many seconds pass on each clock during a wait of 20 s, and after how many an HTTP server gives up on slow requests.

import http from 'node:http';
import net from 'node:net';
import os from 'node:os';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';

const database = new DatabaseSync(':memory:');
database.exec('pragma trusted_schema = off; create table t(at default current_timestamp); create index byDay on t(date(at))');
const query = (sql) => Object.values(database.prepare(sql).get())[0];
performance.mark('start');

const clocks = {
  mark: () => performance.mark('now').startTime / 1000,
  measure: () => performance.measure('wait', 'start').duration / 1000,
  measureWithOptions: () => performance.measure('wait', { start: 'start' }).duration / 1000,
  uptime: () => os.uptime(),
  intl: () => Date.parse(new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' }).format()) / 1000,
  temporal: () => (globalThis.Temporal?.Now.zonedDateTimeISO().epochMilliseconds ?? Date.now()) / 1000,
  sqlite: () => query('select unixepoch()'),
  sqliteNow: () => query("select strftime('%s', 'now', '+1 day')"),
  sqliteDefault: () => query('insert into t default values returning unixepoch(at)'),
};

const timeouts = {};
const options = { headersTimeout: 5000, requestTimeout: 9000, connectionsCheckingInterval: 100 };
http.createServer(options, (request, response) => request.url === '/quick' && response.end()).listen(7001, '127.0.0.1');
function request(name, text) {
  const socket = net.connect(7001, '127.0.0.1').on('data', (answer) => {
    if (answer.includes(' 408 ')) timeouts[name] = Math.round(process.uptime());
  });
  socket.write(text);
  return socket;
}
request('silent', '');
request('headers', 'GET / HTTP/1.1\r\nHo');
request('body', 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n');
request('complete', 'GET / HTTP/1.1\r\nHost: a\r\n\r\n');
const reused = request('second', 'GET /quick HTTP/1.1\r\nHost: a\r\n\r\n');
setTimeout(() => reused.write('POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n'), 3000);

const before = Object.values(clocks).map((read) => read());
await sleep(20_000);
const waits = Object.entries(clocks).map(([name, read], at) => [name, Math.round(read() - before[at])]);
performance.eventLoopUtilization();
console.log(JSON.stringify({ waits, timeouts }));
process.exit(0);
