// Find a Failure offers to duplicate the requests of a run, asks each time, and shows the result. Nothing else duplicates them.

import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { entryOf } from '../../../src/model/entryOf.ts';
import { clickEachLink } from '../../support/standIn/clickEachLink.ts';
import { makeProject, openWindow } from '../../support/standIn/openWindow.ts';
import { until } from '../../support/standIn/prompts.ts';
import { record } from '../support/record.ts';

const shop = `const { DatabaseSync } = require('node:sqlite');
const db = new DatabaseSync(':memory:');
db.exec('CREATE TABLE users (name TEXT)');
const mode = process.argv[2];
const waitsForTwo = mode === 'together' || process.env.IS_EXPERIMENT;
let [both, arrived] = [Promise.withResolvers(), 0];
async function signUp(request, response) {
  const user = db.prepare('SELECT name FROM users WHERE name = ?').get(request.url);
  if (user || mode === 'reads') return response.writeHead(409).end();
  if (!waitsForTwo || ++arrived === 2) setImmediate(both.resolve);
  await both.promise;
  db.prepare('INSERT INTO users (name) VALUES (?)').run(request.url);
  response.writeHead(201).end();
}
const server = require('node:http').createServer(signUp).listen(0, '127.0.0.1', async () => {
  const post = (path) => new Promise((done) => require('node:http').request({ host: '127.0.0.1', port: server.address().port, path, method: 'POST', agent: false }, (response) => response.resume().on('end', done)).end());
  if (mode === 'together') await Promise.all([post('/ann'), post('/ann')]);
  else for (const name of ['/ann', '/bob']) await post(name);
  if (process.env.IS_EXPERIMENT) console.log('Still listening');
  else if (mode === 'stopped') process.kill(process.pid, 'SIGINT');
  else server.close();
});
`;
const question = 'send each request that may write data three times?';
const offer = 'Requests wrote to a database one after another';

/** All windows have this folder, so that they can share the recordings. */
const cwd = makeProject({ 'shop.cjs': shop }, afterAll);
const traces = join(cwd, '.trace-concurrency');
/** By the mode of the program. */
const recordings = new Map<string, ReturnType<typeof record>>();

function openShop(settings = {}, options = {}) {
  rmSync(traces, { recursive: true, force: true });
  const w = openWindow({ folders: [cwd], settings, ...options });
  mkdirSync(traces, { recursive: true });
  async function run(mode: string, out = w.path(`.trace-concurrency/2026-01-02T03-04-05-${mode}.ctrace`)) {
    const { trace } = await entryOf(recordings, mode, () => record(['shop.cjs', mode], { node: process.execPath, cwd }));
    copyFileSync(trace, out);
    return w.uri(out);
  }
  return { ...w, run };
}

/** Resolves when the dialog is about to open. `done` resolves when the command has ended. */
async function chooseDuplicates(w) {
  const done = w.execute('findFailure', await w.run('serial'));
  await w.answer(offer, 'Duplicate Requests…');
  return { done };
}

/** Plays the command line, whose guard has refused a host. */
async function endWithRefusal(w, search, findings = []) {
  const trace = search.args[search.args.indexOf('--out') + 1];
  await w.run('serial', trace);
  const refused = [{ host: 'pay.test', port: null }];
  search.end({
    findings,
    routes: [{ name: 'POST /<b>', verdict: 'same' }],
    refused,
    refusedPrograms: [],
    servers: [],
    doubts: [],
    missing: [],
    trace,
  });
  return w.uri(trace);
}

it.for(['together', 'reads'])('does not offer it after a run whose requests are: %s', async (mode) => {
  const w = openShop();
  void w.execute('findFailure', await w.run(mode));
  const search = await w.nextProcess();
  expect(search.args).not.toContain('--duplicate');
  search.end(undefined, 2);
  await w.prompt('explore ended with 2');
});

it('each link of the result has an effect', async () => {
  const w = openShop();
  const { done } = await chooseDuplicates(w);
  const { buttons, answer } = await w.prompt(question);
  answer(buttons[1]);
  await endWithRefusal(w, await w.nextProcess(), [{ message: 'A race', place: { file: w.path('shop.cjs'), line: 8, column: 1 } }]);
  await done;
  await clickEachLink(w, ['Duplicate Again…', 'A race']);
});

it('still offers the other orders', async () => {
  const w = openShop();
  void w.execute('findFailure', await w.run('serial'));
  await w.answer(offer, 'Try Other Orders');
  const search = await w.nextProcess();
  expect(search.args).not.toContain('--duplicate');
  search.end(undefined, 2);
  await w.prompt('explore ended with 2');
});

it('says what it will do, and starts nothing if the user declines', async () => {
  const w = openShop();
  const { done } = await chooseDuplicates(w);
  const { modal, detail, buttons } = await w.answer(question);
  await done;
  expect([modal, buttons[0]]).toEqual([true, 'Don’t Run']);
  expect(detail).toMatch(/two concurrent copies.*payments and emails.*Nothing undoes.*only this machine.*only Node\.js.*tunnel/s);
  expect(w.played).toEqual([]);
});

it('passes the hosts that the user has entered and seen, and the reset command', async () => {
  const w = openShop({ 'explore.reset': 'npm run reset' });
  const { done } = await chooseDuplicates(w);
  await w.answer(question, 'Allow Hosts or Programs…');
  const input = await w.answer('hosts that the program may reach', 'db.test, ::1');
  expect(['db.test:5432', '--in-place', 'https://db.test'].filter((text) => !input.validateInput(text))).toEqual([]);
  const { detail } = await w.answer(question, 'Duplicate Requests');
  expect(detail).toMatch(/reset command runs first.*these hosts and programs: db\.test, ::1\./s);

  const search = await w.nextProcess();
  expect(search.args.join(' ')).toMatch(
    /^explore --json .*--duplicate .* --allow db\.test --allow ::1 --reset npm run reset shop\.cjs serial$/,
  );
  search.stderr.write('trace-concurrency: the reset command has failed\n');
  search.end(undefined, 2);
  await done;
  await w.prompt('the reset command has failed');
});

it('stops a real server on Cancel, and shows its output, the report, the run and its race', async () => {
  const w = openShop({ environment: { IS_EXPERIMENT: '1' } }, { isLive: true });
  const done = w.execute('findFailure', await w.run('stopped'));
  await w.answer(question, 'Duplicate Requests');
  await until(() => w.log.includes('Still listening'));
  await w.answer('Progress: shop.cjs');
  await done;

  expect(w.result().text).toMatch(/Found a race\..*With a race:\s+POST \/ann.*results of tests mean nothing/s);
  expect(w.problems('shop.cjs')).toEqual([expect.stringMatching(/^12 /)]);
  expect((await (await w.timeline()).last('show')).target.kind).toBe('finding');
  await w.result().click('users');
  expect(w.cursor()).toBe('shop.cjs:12');
});

it('takes no argument of a program for its own option', async () => {
  const w = openShop({ 'explore.runs': 1, findings: 'never' }, { isLive: true });
  const done = w.execute('findFailure', await w.run('--duplicate'));
  await w.answer(offer, 'Try Other Orders');
  await done;
  expect(w.result().text).toContain('No failure');
});

it('asks again for each repetition, and Run Again starts an ordinary run', async () => {
  const w = openShop({ duplicate: true, 'explore.duplicate': true, 'explore.allow': ['pay.test'] });
  const { done } = await chooseDuplicates(w);
  await w.answer(question, 'Duplicate Requests');
  const search = await w.nextProcess();
  expect(search.args).not.toContain('--allow');
  const trace = await endWithRefusal(w, search);
  await done;

  expect(w.result().text).toMatch(/POST \/&#60;b&#62;.*were refused[^-]*pay\.test/s);

  const again = w.result().click('Duplicate Again…');
  expect((await w.answer(question)).detail).not.toContain('pay.test');
  await again;
  await w.execute('runAgain', trace);
  const run = await w.nextRun();
  expect([run.subcommand, ...run.args].join(' ')).toMatch(/^run (?!.*--duplicate)/);
  expect(w.played).toEqual([]);
  expect(JSON.stringify([...w.state.workspace, ...w.state.global])).not.toMatch(/--duplicate|allowedHosts/);
});

it('does not ask in Restricted Mode', async () => {
  const w = openShop({}, { isTrusted: false });
  await (await chooseDuplicates(w)).done;
  await w.prompt('Code does not run in Restricted Mode.');
  expect(w.played).toEqual([]);
});
