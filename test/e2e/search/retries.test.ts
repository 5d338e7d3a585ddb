// `explore --retry` on a stand-in for a queue. integration/brokers/retries has the real libraries and databases.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';
import { programs } from '../support/runs.ts';

const imports = `import assert from 'node:assert'; import fs from 'node:fs'; import net from 'node:net'; import { execFileSync } from 'node:child_process'; import { test } from 'node:test'; import { accepted, api, errors, runJob } from './jobs.ts';
async function post(path, headers) { await fetch(api + path, { method: 'POST', headers }); } await post('/start'); accepted.length = 0;`;

/** The source starts in line 3. */
async function search(source: string, ...options: string[]) {
  const cwd = makeFolder({ 'app.mjs': `${imports}\n${source}`, 'jobs.ts': readFileSync(join(programs, 'locks/jobs.ts'), 'utf8') });
  const { stdout, stderr, code } = await launchHere(cwd, ['explore', '--retry', ...options, 'app.mjs']);
  return { cwd, stdout, stderr, code };
}

async function verdictsOf(source: string, ...options: string[]) {
  const { stdout, code, cwd } = await search(source, '--json', ...options);
  const report = JSON.parse(stdout);
  const verdicts = Object.fromEntries(report.jobs.map(({ name, verdict, reasonCode }) => [name, reasonCode ?? verdict]));
  return { cwd, report, verdicts, code };
}

const linesOf = (sentences) => sentences.map(({ message, place }) => `${place.line}: ${message.replaceAll(/127[\d.:]+/g, '')}`);

const charge = `async function charge() {
  await post('/reserve', { 'idempotency-key': 'order 7' });
  await post('/charge');
}`;
const chargeOnce = "assert.deepEqual(accepted, ['/reserve', '/charge'], 'charged twice');";

it('names the lost response, the repeated effect and the assertion, and keeps the trace of both attempts', async () => {
  const { cwd, report, verdicts, code } = await verdictsOf(`${charge}
async function ship() { await post('/ship', { 'idempotency-key': 'parcel 7' }); }
await test('charges', async () => { await runJob('charge', charge); ${chargeOnce} });
await test('ships', async () => { await runJob('ship', ship); assert.equal(accepted.filter((path) => path === '/ship').length, 1); });`);
  expect({ verdicts, code }).toEqual({ verdicts: { charge: 'unsafe', ship: 'no failure' }, code: 1 });
  const [unsafe, passed] = report.jobs;
  expect(linesOf(unsafe.story)).toEqual([
    '5: The job charge lost the response to POST /charge, which had taken effect.',
    '5: Its retry repeated POST /charge.',
    expect.stringMatching(/^8: Test "charges" failed: charged twice/),
  ]);
  expect(linesOf(passed.repeats)).toEqual(['7: POST /ship']);
  expect(report.findings).toMatchObject([{ rule: 'repeated-job', severity: 'error', place: { line: 5 } }]);

  const { findings } = JSON.parse((await launchHere(cwd, ['check', '--json', unsafe.trace])).stdout);
  expect(findings.map(({ rule, evidence }) => [rule, evidence.length])).toEqual([
    ['repeated-job', 2],
    ['test-failed', 1],
  ]);
});

it('finds the effect that a retry skips, because the lost response has run a finally block', async () => {
  const { report } = await verdictsOf(`let isDone = false;
async function welcome() {
  if (isDone) return;
  try { await post('/account'); } finally { isDone = true; }
  await post('/mail');
}
await runJob('welcome', welcome);
if (!accepted.includes('/mail')) { console.log('no mail'); process.exitCode = 1; }`);
  expect(linesOf(report.jobs[0].story).slice(1)).toEqual([
    '7: Its retry skipped POST /mail, unlike an undisturbed run.',
    '10: The command exited with 1, and its last output was “no mail”.',
  ]);
});

it('says what it will repeat, needs two runs for a correct job, and never calls it safe', async () => {
  const { stdout, stderr, code } = await search("await runJob('mail', async () => { await post('/mail'); });");
  expect(stderr).toMatch(/runs up to 50 times.*real actions.*only this machine/s);
  expect(stdout).toMatch(/Runs: 2\..*mail had no failure after 2 injections.*POST \S+\/mail/s);
  expect(stdout).toContain('misses an effect that looks like a read');
  expect(stdout).not.toMatch(/\bsafe/);
  expect(code).toBe(0);
});

it.each([
  ['Promise.allSettled', 'await Promise.allSettled([send()]);'],
  ['its own catch', 'await send().catch(() => {});'],
  ['no await, and a timer follows', 'send().catch(() => {}); while (accepted.length === 0) await sleep(); await sleep();'],
])('injects no error that a call with %s would never cause', async (_, sending) => {
  const { verdicts } = await verdictsOf(`let isDone = false;
const send = () => fetch(api + '/mail', { method: 'POST' });
const sleep = () => new Promise((resolve) => setTimeout(resolve, 20));
await runJob('job', async () => { if (isDone) return; ${sending} isDone = true; });
assert.equal(accepted.length, 1);`);
  expect(verdicts).toEqual({ job: 'no failure' });
});

it('loses the responses of a chain of then, and of different calls at one line', async () => {
  const { report } = await verdictsOf(`let isDone = false;
const send = (chain, path) => chain.then(() => fetch(api + path, { method: 'POST' })).then(() => {});
await runJob('job', () => isDone || ['/reserve', '/charge'].reduce(send, Promise.resolve()).then(() => { isDone = true; }));
assert.equal(accepted.filter((path) => path === '/charge').length, 1);`);
  expect(report.jobs[0].story[0].message).toMatch(/lost the response to POST \S+\/charge/);
});

it('gets to the effects after a call whose error the handler swallows', async () => {
  const { report } = await verdictsOf(`let isDone = false;
await runJob('job', async () => { if (isDone) return; await post('/metric').catch(() => {}); await post('/charge'); isDone = true; });
assert.equal(accepted.filter((path) => path === '/charge').length, 1);`);
  expect(report.jobs[0].story[0].message).toMatch(/lost the response to POST \S+\/charge/);
});

/** It counts each request. The path is its status, and for `/silent` it lets the caller give up instead. */
const strictApi = `let calls = 0; let caller; const bank = (await import('node:http')).createServer(({ url }, response) => { calls++; if (url === '/silent') caller.abort(); else response.writeHead(Number(url.slice(1))).end(); });
await new Promise((resolve) => bank.listen(0, '127.0.0.1', resolve).unref()); const { port } = bank.address();
const pay = (path) => fetch('http://127.0.0.1:' + port + path, { method: 'POST', signal: (caller = new AbortController()).signal });`;

it.each([
  ['an error status', "await pay('/402');"],
  ['no response', "await pay('/silent').catch(() => {});"],
])('ends an attempt after a call with %s', async (_, paying) => {
  const { report } = await verdictsOf(`${strictApi}
await runJob('job', async () => { if (accepted.includes('/done')) return; ${paying} await post('/done'); });
assert.equal(calls, 1); bank.closeAllConnections();`);
  expect(linesOf(report.jobs[0].story).slice(0, 2)).toEqual([
    expect.stringMatching(/^6: The job job was interrupted after POST \S+, which had failed but may have taken effect/),
    expect.stringMatching(/^6: Its retry repeated POST/),
  ]);
});

it('lists the failed call of a job that its queue retries anyway, and accuses nothing', async () => {
  const { report } = await verdictsOf(`${strictApi}
await runJob('job', async () => { if (!(await pay('/500')).ok) throw new Error('The bank is down'); });
assert.equal(errors.length, 3);`);
  expect(report.jobs).toMatchObject([{ verdict: 'no failure' }]);
  expect(linesOf(report.jobs[0].repeats)).toEqual([expect.stringMatching(/^6: POST/)]);
});

it('takes no call for an effect that has not reached its server, also if the search has made it fail', async () => {
  const { report } = await verdictsOf(`${strictApi} bank.close();
await runJob('job', async () => { if (accepted.includes('/done')) return; await pay('/200').catch(() => {}); fs.mkdtempSync('order'); await post('/done'); });`);
  expect(linesOf(report.jobs[0].repeats)).toEqual([expect.stringMatching(/^6: a change of the file order/)]);
});

const countLines = "fs.readFileSync('ledger', 'utf8').length";
const appendInChild = `process.execPath, ['-e', 'fs.appendFileSync("ledger", "x")']`;
const mailServer = `const server = net.createServer((socket) => socket.on('data', () => { fs.appendFileSync('ledger', 'x'); socket.end('250'); }));
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve).unref()); const connect = () => net.connect(server.address().port, '127.0.0.1');`;

it.each([
  [
    'a socket',
    "await new Promise((resolve, reject) => connect().on('data', resolve).on('error', reject).write('mail'));",
    'got an error after a write to',
  ],
  ['a file', "await fs.promises.appendFile('ledger', 'x');", 'got an error after a change of the file ledger'],
  ['a synchronous call', "fs.appendFileSync('ledger', 'x');", 'got an error after a change of the file ledger'],
  ['a child process', `execFileSync(${appendInChild});`, 'got an error after a run of the program node'],
])('ends an attempt after the effect of %s', async (_, effect, sentence) => {
  const { report } = await verdictsOf(`${mailServer}
let isDone = false;
await runJob('job', async () => { if (isDone) return; ${effect} isDone = true; });
assert.equal(${countLines}, 1);`);
  expect(linesOf(report.jobs[0].story).slice(0, 2)).toEqual([
    expect.stringContaining(`6: The job job ${sentence}`),
    expect.stringContaining('6: Its retry repeated a'),
  ]);
});

it('lets the next call fail before it is sent, if the call of the effect can give no error', async () => {
  const { report } = await verdictsOf(`fs.mkdirSync('out');
await runJob('job', async () => { if (accepted.includes('/done')) return; fs.mkdtempSync('out/order'); await post('/done'); });
assert.equal(fs.readdirSync('out').length, 1);`);
  expect(report.jobs[0].story[0].message).toMatch(/got an error after a change of the file order/);
});

it('lets the statement of SQLite that follows another one fail', async () => {
  const { report } = await verdictsOf(`const db = new (await import('node:sqlite')).DatabaseSync('shop.db');
db.exec('CREATE TABLE orders (id); CREATE TABLE done (id)');
const count = (table) => db.prepare('SELECT id FROM ' + table).all().length;
await runJob('job', async () => { if (count('done') === 0) for (const table of ['orders', 'done']) db.exec('INSERT INTO ' + table + ' VALUES (1)'); });
assert.equal(count('orders'), 1);`);
  expect(report.jobs[0].story[0].message).toMatch(/got an error after INSERT orders/);
});

it('sees the statements of a tag store of SQLite', async () => {
  const { report } = await verdictsOf(`const db = new (await import('node:sqlite')).DatabaseSync('shop.db');
db.exec('CREATE TABLE orders (id)'); const sql = db.createTagStore();
await runJob('job', async () => { sql.run\`INSERT INTO orders VALUES (1)\`; });
assert.equal(db.prepare('SELECT id FROM orders').all().length, 1);`);
  expect(report.jobs[0].verdict).toBe('unsafe');
});

it('stalls after an effect that no error can follow, and then runs no catch block', async () => {
  const { report } = await verdictsOf(`fs.mkdirSync('out'); let isDone = false;
await runJob('job', async () => { if (isDone) return; try { await fs.promises.mkdtemp('out/order'); } catch {} isDone = true; });
assert.equal(fs.readdirSync('out').length, 1);`);
  expect(report.jobs[0].story[0].message).toMatch(/stalled after a change of the file order/);
});

it('lists the repeated effects that the tests accept, with all writes of one call as one, and no standard stream', async () => {
  const { report } = await verdictsOf(`await runJob('job', async () => {
  console.log('a'); fs.writeSync(2, 'b');
  await fs.promises.writeFile('report', ['c', 'd', 'e']);
});`);
  expect(report.jobs).toMatchObject([{ verdict: 'no failure', injections: 2, undisturbed: [] }]);
  expect(linesOf(report.jobs[0].repeats)).toEqual(['5: a change of the file report']);
});

it.each([
  ['a WriteStream', "fs.createWriteStream('ledger'); await once(out, 'ready'); out.cork()", 'out.uncork(); out.end();'],
  ['a Utf8Stream', "new fs.Utf8Stream({ dest: 'ledger', minLength: 100 }); await once(out, 'ready')", 'out.end();'],
])('sees the write that waits in the buffer of %s until the job has ended', async (_, opening, ending) => {
  const { report } = await verdictsOf(`const { once } = await import('node:events'); const out = ${opening};
await runJob('job', async () => { out.write('x'); });
${ending} await once(out, 'close'); assert.equal(${countLines}, 1);`);
  expect(linesOf(report.jobs[0].story)[1]).toBe('4: Its retry repeated a change of the file ledger.');
});

it('does not deny a repetition that it could not see', async () => {
  const { stdout } = await search("let calls = 0; await runJob('job', async () => { calls++; }); assert.equal(calls, 1);");
  expect(stdout).toContain('could not see which effect was repeated');
});

it('names the effect that it could not disturb', async () => {
  const { report } = await verdictsOf("await runJob('job', () => fetch(api + '/mail', { method: 'POST' }));");
  expect(report.jobs[0].undisturbed).toMatchObject([{ message: expect.stringMatching(/POST \S+\/mail/) }]);
});

it('disturbs the first job of a kind in each test', async () => {
  const twoJobs = "async () => { for (const _ of [1, 2]) await runJob('note', async () => {}); }";
  const { report } = await verdictsOf(`await test('a', ${twoJobs}); await test('b', ${twoJobs});`);
  expect(report.jobs).toMatchObject([{ verdict: 'no failure', injections: 2 }]);
});

it.each([
  ['onlyOnce', `${charge} await runJob('job', charge, 1, { attempts: 1 }); ${chargeOnce}`],
  ['noChange', "let calls = 0; await runJob('job', async () => { calls++; }); assert.equal(calls, 1);"],
  ['timeout', `${charge} await runJob('job', charge); if (accepted.length > 2) throw new Error('Timed out waiting for the charge');`],
  ['onlyTogether', `${charge} await runJob('job', charge); assert.ok(accepted.length < 4);`],
  // Only the retry of the library emits an error.
  ['unconfirmed', `${charge} await runJob('job', charge); if (errors.length === 0) ${chargeOnce}`],
])('gives no verdict, but the reason %s', async (reason, source) => {
  const { verdicts, code } = await verdictsOf(source);
  expect({ verdicts, code }).toEqual({ verdicts: { job: reason }, code: 2 });
});

it('accuses no job if the command then fails by itself, unless a reset restores its data before each run', async () => {
  const folder = makeFolder({
    'reset.cjs': "fs = require('fs'); fs.rmSync(__dirname + '/dirty', { force: true }); fs.appendFileSync(__dirname + '/resets', '.');",
  });
  const dirty = JSON.stringify(join(folder, 'dirty'));
  const source = `${charge} await runJob('job', charge);
if (accepted.length > 2) fs.writeFileSync(${dirty}, '');
assert.ok(!fs.existsSync(${dirty}));`;
  expect((await verdictsOf(source)).verdicts).toEqual({ job: 'failsUndisturbed' });

  const { verdicts, report } = await verdictsOf(source, '--reset', `node "${join(folder, 'reset.cjs')}"`);
  expect(verdicts).toEqual({ job: 'unsafe' });
  expect(readFileSync(join(folder, 'resets'), 'utf8')).toHaveLength(report.runs);
});

it('stops at its limit of runs', async () => {
  const { verdicts, report } = await verdictsOf(`${charge} await runJob('job', charge); ${chargeOnce}`, '--runs=2');
  expect({ verdicts, runs: report.runs }).toEqual({ verdicts: { job: 'stopped' }, runs: 2 });
});

it('checks nothing if the command fails without an injection', async () => {
  const { stdout, code } = await search("await runJob('job', async () => {}); console.log('broken'); process.exitCode = 3;");
  expect(stdout).toMatch(/fails without an injection \(it exited with 3\).*broken/s);
  expect(code).toBe(2);
});
