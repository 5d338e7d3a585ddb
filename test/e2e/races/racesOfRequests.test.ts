// Races in a database between requests, and the failures that they cause.

import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { reportRun } from '../../../src/cli/summary/runReport.ts';
import { lazily } from '../support/inTurn.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

const source = `import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
const database = new DatabaseSync(':memory:');
database.exec('CREATE TABLE seats (id int PRIMARY KEY, guest text); INSERT INTO seats (id) VALUES (1), (2), (3), (4), (5)');
const query = async (sql, ...values) => database.prepare(sql)[sql.startsWith('SELECT') ? 'get' : 'run'](...values);
const gates = new Map();
const failure = Promise.withResolvers();
async function both(id) {
  if (gates.has(id)) return gates.get(id)();
  await new Promise((resolve) => gates.set(id, resolve));
}
async function mustBeFree(id, next) {
  const seat = await query('SELECT guest FROM seats WHERE id = ?', id);
  if (seat.guest) return;
  await both(id);
  next?.();
}
const routes = {
  async next(id, guest) {
    const take = async () => void (await query('UPDATE seats SET guest = ? WHERE id = ?', guest, id)); // next
    await mustBeFree(id, take);
  },
  async quiet(id, guest) {
    await mustBeFree(id);
    await query('UPDATE seats SET guest = ?  WHERE id IN (?)', guest, id); // quiet
  },
  async tested(id, guest) {
    await mustBeFree(id);
    await query('UPDATE seats SET guest = ? WHERE ? = id', guest, id); // tested
  },
  async refused(id, guest) {
    await mustBeFree(id);
    const { changes } = await query('UPDATE seats SET guest = ? WHERE id = ? AND guest IS NULL', guest, id); // refused
    assert.equal(changes, 1);
  },
  async halves(id, guest) {
    if (guest === 'bob') {
      await both(id);
      return assert.ok((await query('SELECT guest FROM seats WHERE id = ?', id)).guest);
    }
    await query('INSERT INTO seats (id) VALUES (?)', id);
    await both(id);
    await failure.promise;
    await query('UPDATE seats SET guest = ? WHERE id = ? ', guest, id); // halves
  },
  alone: async (id, guest) => void (await query('UPDATE seats SET guest = ? WHERE (id = ?)', guest, id)),
};
const server = createServer(async (request, response) => {
  const [, route, id, guest] = request.url.split('/');
  response.statusCode = await routes[route](Number(id), guest).then(() => 200, () => 500);
  response.end();
}).listen(0, '127.0.0.1').unref();
await once(server, 'listening');
const send = async (path) => (await fetch('http://127.0.0.1:' + server.address().port + path)).status;
const twice = (path) => Promise.all(['/ann', '/bob'].map((guest) => send(path + guest)));
test('passes', async () => {
  await twice('/next/1');
  await twice('/quiet/2');
  await twice('/refused/3');
  await Promise.all([send('/halves/6/ann'), send('/halves/6/bob').then(failure.resolve)]);
  await query('SELECT guest FROM seats WHERE id = 4');
  await send('/alone/4/ann');
  await query('SELECT * FROM seats WHERE id = 4');
});
test('fails', async () => assert.notDeepEqual(await twice('/tested/5'), [200, 200]));
test('fails for another reason', () => assert.fail());
`;
const lineOf = (route) => source.split('\n').findIndex((line) => line.endsWith(`// ${route}`)) + 1;

const run = lazily(async () => {
  const recorded = await recordSource('main.mjs', source, ['--level=full']);
  const { findings } = JSON.parse((await runCliHere(recorded.cwd, 'check', '--json', recorded.trace)).stdout);
  return { ...recorded, findings, races: findings.filter(({ rule }) => rule === 'read-await-write') };
});
const raceOf = async (route) => (await run()).races.find(({ place }) => place.line === lineOf(route));

it('warns of a check in a middleware that calls the handler', async () =>
  expect(await raceOf('next')).toMatchObject({ severity: 'error', message: expect.stringContaining('A check of seats.guest') }));

it('only informs of a cycle if nothing shows that the write has relied on the read', async () =>
  expect(await raceOf('quiet')).toMatchObject({ severity: 'information', isUnproven: true }));

it.each(['refused', 'halves'])('names the cycle of %s as the probably made a request fail', async (route) => {
  const race = await raceOf(route);
  expect(race.message).toContain('probably made a request fail');
  expect(race.isUnproven).toBeUndefined();
});

it('names a cycle as the likely cause of the test that has sent its requests, and of no other', async () => {
  const failures = (await run()).findings.filter(({ rule }) => rule === 'test-failed');
  const causes = failures.map(({ related }) =>
    related.filter(({ message }) => message.startsWith('Likely cause')).map(({ place }) => place.line),
  );
  expect(causes).toEqual([[lineOf('tested')], []]);
});

it('finds no race between a test and a request that it has sent', async () => expect((await run()).races).toHaveLength(5));

it('leaves the cycles without a sign of harm out of the summary, and gives no all-clear for them', async () => {
  const stream = new PassThrough();
  reportRun({ trace: (await run()).trace, stillRunning: [], failure: null }, null, false, stream);
  const summary = String(stream.read(stream.readableLength));
  expect((await run()).findings.filter(({ isUnproven }) => isUnproven)).toHaveLength(1);
  expect(summary).not.toContain('no sign of harm');
  expect(summary).not.toContain(`main.mjs:${lineOf('quiet')}`);
});
