// What a report says that a call waits for. Only `npm run record` needs Postgres, and the programs in test/packages/libraries.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { commandsOf, sentAt } from '../../../src/analysis/attribution/commandFacts.ts';
import { findAllAtEnd, findLeftAt } from '../../../src/analysis/left/findLeft.ts';
import { askWhy } from '../../../src/analysis/origins/askWhy.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { translateText } from '../../../src/text/translate.ts';
import { serviceFolder } from '../../support/serviceCases.ts';
import { startPostgres } from '../../support/serviceServers.ts';
import { storedCwd, traceOfRun } from '../../support/storedRuns.ts';

let postgres = null;
afterAll(() => postgres?.stop());

async function prepare(cwd) {
  if (postgres === null)
    cpSync(join(serviceFolder, '../../node_modules'), join(cwd, '../node_modules'), { recursive: true, dereference: true });
  postgres ??= await startPostgres();
  return { PGPORT: String(postgres.port) };
}

const traceOf = (source, more = {}) => traceOfRun({ files: { 'main.mjs': source }, args: ['main.mjs'], ...more });
const slowAwaits = (trace) =>
  collectFindings(trace).flatMap(({ rule, message }) => (rule === 'slow-await' ? [translateText(message)] : []));

/** The server has a process of its own. */
const withServer = (code) => `import { spawn } from 'node:child_process'; import { once } from 'node:events'; import http from 'node:http';
const server = spawn(process.execPath, ['-e', "http.createServer((_, response) => setTimeout(() => response.end(), 3000)).listen(0, '127.0.0.1', function () { console.log(this.address().port); process.stdout.end(); }); process.stdin.resume().on('end', process.exit)"], { env: {} });
const url = 'http://127.0.0.1:' + parseInt((await once(server.stdout, 'data'))[0]); server.unref(); for (const stream of server.stdio) stream.unref();
${code}`;

it('the await of a fetch with a then names its function and its call, also if the run ends in the HTTP client', async () => {
  const trace = await traceOf(withServer("async function load() { return await fetch(url + '/a').then((r) => r.text()); }\nawait load();"));
  expect(slowAwaits(trace)).toEqual([
    expect.stringMatching(/of which load waited .* at main\.mjs:4\. It (probably )?waited for GET 127\.0\.0\.1:\d+\/a\.$/),
  ]);
});

it('an HTTP call that was queued names the call that held the connection', async () => {
  const trace = await traceOf(
    withServer(`const agent = new http.Agent({ maxSockets: 1 });
async function hold() { (await once(http.get(url + '/report', { agent }), 'response'))[0].resume(); }
async function ask() { await once(http.get(url + '/user', { agent }), 'response'); process.exit(); }
void hold(); await ask();`).replace('3000', "_.url === '/report' ? 3000 : 0"),
  );
  expect(slowAwaits(trace).join()).toMatch(
    /ask waited .* queued.*Meanwhile, GET \S+\/report at main\.mjs:5 held a connection to that host\./,
  );
});

const poolRun = () =>
  traceOf(
    `import { once } from 'node:events'; import http from 'node:http'; import { setTimeout as delay } from 'node:timers/promises'; import pg from 'pg';
const pool = new pg.Pool({ host: '127.0.0.1', user: 'postgres', max: 2 });
let begun = 0;
async function exportAll() {
  const client = await pool.connect();
  await client.query('BEGIN'); begun++;
  await delay(2000);
  await client.query('COMMIT'); client.release();
}
async function showUser() { await pool.query('SELECT 1'); }
const server = http.createServer(async (request, response) => { await (request.url === '/export' ? exportAll() : showUser()); response.end(); });
await once(server.listen(0, '127.0.0.1'), 'listening');
const get = (path) => once(http.get({ host: '127.0.0.1', port: server.address().port, path, agent: false }, (r) => r.resume()), 'close');
const exports = [get('/export'), get('/export')];
while (begun < 2) await delay(10);
await Promise.all([get('/user'), ...exports]);
server.close(); await pool.end();`,
    { prepare },
  );

it('a request that is queued for a connection of a pool names the requests that hold them, although nobody times out', async () => {
  expect(slowAwaits(await poolRun()).find((message) => message.startsWith('GET /user'))).toMatch(
    /showUser waited .* at main\.mjs:10\..* queued in the library.*Meanwhile, GET \/export held 2 connections for the transaction at main\.mjs:6\.$/,
  );
});

it('the parts of a wait for a command do not exceed the time that it has waited at a moment', async () => {
  const trace = await poolRun();
  const select = commandsOf(trace).find(({ span }) => trace.strings[trace.spans.name[span]] === 'Postgres SELECT');
  const entries = findLeftAt(trace, sentAt(trace, select) - 1.2e9).map(({ message }) => translateText(message));
  expect(entries.find((text) => text.startsWith('showUser'))).toMatch(
    /^showUser has waited (\d+\sms) for .*\(\1 queued in the library\)\.$/,
  );
});

it('a call that was aborted before it was sent is not said to wait for a connection', async () => {
  const trace = await traceOf(`import { once } from 'node:events'; import net from 'node:net';
const server = net.createServer(() => {}).listen(0, '127.0.0.1');
await once(server, 'listening');
async function call(ms) { try { await fetch('https://127.0.0.1:' + server.address().port, { signal: AbortSignal.timeout(ms) }); } catch {} }
void call(60_000);
await Promise.all([call(100), call(100)]);
setTimeout(() => process.exit(), 100);`);
  const calls = findAllAtEnd(trace).flatMap(({ kind, count, message }) => (kind === 'call' ? [`${count}: ${translateText(message)}`] : []));
  expect(calls.sort()).toEqual([
    expect.stringMatching(/^1: .* for a connection/),
    expect.stringMatching(/^2: .* no longer waits for them\.$/),
  ]);
});

it('why --nth counts the runs of a callback whose line has another statement', async () => {
  const trace = await traceOf('function register() {\n  return [1, 2].map((n) => String(n));\n}\nregister();', {
    args: ['--variables', 'main.mjs'],
  });
  const { title } = askWhy(valueLogOf(trace), { kind: 'line', file: `${storedCwd}/main.mjs`, line: 2, nth: 2 });
  expect(translateText(title)).toContain('(recorded run 2 of 2)');
});
