// Find a Failure above a test offers to duplicate requests, like the button above the timeline of its run.

import { mkdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { record } from '../e2e/support/record.ts';
import { openWindow } from '../support/standIn/openWindow.ts';

const tests = `const { test } = require('node:test');
const db = new (require('node:sqlite').DatabaseSync)(':memory:');
db.exec('CREATE TABLE users (name TEXT)');
test('signs up', async (t) => {
  const server = require('node:http').createServer(async (request, response) => {
    db.prepare('INSERT INTO users (name) VALUES (?)').run('ann');
    response.end();
  });
  await require('node:events').once(server.listen(0, '127.0.0.1'), 'listening');
  const request = require('node:http').request('http://127.0.0.1:' + server.address().port, { method: 'POST', agent: false }).end();
  const [response] = await require('node:events').once(request, 'response');
  await require('node:events').once(response.resume(), 'end');
  server.close();
});
`;
const offer = 'Requests wrote to a database one after another';

it('offers to duplicate the requests of a test if the panel shows a run of its file, and not for another file', async () => {
  const w = openWindow({ files: { 'shop.test.cjs': tests, 'other.test.cjs': tests } });
  mkdirSync(w.path('.trace-concurrency'), { recursive: true });
  const out = w.path('.trace-concurrency/2026-01-02T03-04-05-shop.ctrace');
  await record(['shop.test.cjs'], { node: process.execPath, cwd: w.folder, out });
  await w.execute('showTimeline');

  async function searchedArguments(file: string, ...answers: readonly [string, string][]): Promise<string> {
    const done = w.execute('findFailure', w.uri(file), 3);
    for (const [prompt, choice] of answers) await w.answer(prompt, choice);
    const search = await w.nextProcess();
    search.end(undefined, 2);
    await done;
    await w.prompt('explore ended with 2');
    return search.args.join(' ');
  }

  const duplicated = await searchedArguments('shop.test.cjs', [offer, 'Duplicate Requests…'], ['three times?', 'Duplicate Requests']);
  expect(duplicated).toMatch(/--duplicate .*=\^signs up\$ \.\/shop\.test\.cjs$/);
  expect(await searchedArguments('shop.test.cjs', [offer, 'Try Other Orders'])).toMatch(/--seed .*=\^signs up\$ \.\/shop\.test\.cjs$/);
  expect(await searchedArguments('other.test.cjs')).toMatch(/--seed .*other\.test\.cjs$/);
});
