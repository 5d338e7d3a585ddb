// `explore --duplicate` gives each route of a server with a sequential client its verdict.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { launchHere } from '../support/launchHere.ts';
import { duplicate, makeProject } from './duplicate.ts';

it('accuses a route only if two requests at once end worse, and says why it has not checked another', async () => {
  const { cwd, report, verdicts, stderr, code } = await duplicate('club.mjs');
  expect(verdicts).toEqual({
    'POST /two-rows': 'race',
    'POST /fails-at-once': 'race',
    'POST /lost-update': 'race',
    'POST /charged-twice': 'race',
    'POST /code-used-twice': 'race',
    'POST /replaced': 'race',
    'POST /in-test-transaction': 'race',
    'POST /time-as-text': 'sameValue',
    'POST /one-active': 'missedRow',
    'POST /asks-to-retry': 'unexplained',
    'POST /other-status': 'same',
    'POST /plain-insert': 'same',
    'POST /no-await': 'same',
    'POST /stock-of-two': 'same',
    'POST /timestamp': 'same',
    'POST /found-later': 'same',
    'POST /closed-twice': 'acceptedTwice',
    'POST /charged-quietly': 'calledTwice',
    'POST /mutex': 'noOverlap',
    'POST /rate-limit': 'unexplained',
    'POST /in-memory': 'noChange',
    'POST /disturbed': 'disturbed',
    'POST /not-understood': 'unknownStatement',
    'POST /charge': 'onlyCalled',
    'GET /reads': 'onlyReads',
    'GET /writes': 'writingGet',
  });
  expect(code).toBe(1);

  const evidence = report.findings.map(({ message }) => /^.*?A third, sent later, [^.]*\./.exec(message)[0]).sort();
  expect(evidence).toEqual([
    'POST /charged-twice has a race. Two concurrent requests returned 200 and 200. A third, sent later, returned 409.',
    'POST /code-used-twice has a race. Two concurrent requests returned 200 and 200. A third, sent later, returned 401.',
    'POST /fails-at-once has a race. Two concurrent requests returned 201 and 500. A third, sent later, returned 409.',
    'POST /in-test-transaction has a race. Two concurrent requests returned 201 and 201, and inserted a row each. A third, sent later, returned 409.',
    'POST /lost-update has a race. Two concurrent requests returned 200 and 200, and wrote the same value. A third, sent later, returned 200 and wrote a different value.',
    'POST /replaced has a race. Two concurrent requests returned 200 and 200, and the rows of both remained. A third, sent later, returned 200 and left only its own rows.',
    'POST /two-rows has a race. Two concurrent requests returned 201 and 201, and inserted a row each. A third, sent later, returned 409.',
  ]);
  const { place, related } = report.findings.find(({ message }) => message.includes('/two-rows'));
  const lineAt = ({ file, line }) => readFileSync(file, 'utf8').split('\n')[line - 1];
  expect([lineAt(place), lineAt(related[0].place)]).toEqual([expect.stringContaining('INSERT'), expect.stringContaining('SELECT')]);

  // The client gets the answer of a single request.
  expect(stderr).toContain('fails-at-once 201\n');
  expect(stderr).toContain('found-later 201\n');

  // The trace has the same findings, and none for the failures that the copies have provoked.
  const checked = JSON.parse((await launchHere(cwd, ['check', '--json', report.trace])).stdout);
  // A search does not list overlaps without a sign of harm, and which of those occur depends on the timing.
  expect(checked.findings.filter(({ isUnproven }) => !isUnproven)).toEqual(report.findings);
  expect(checked.missing.join()).toContain('only races were looked for');
  expect(observationsOf(loadTrace(report.trace).trace, 'trialStep').map(({ step }) => step)).toContain('completed');
});

it('holds a write until the other copy has read, also behind a gateway, and takes a lock for a correct answer', async () => {
  const { verdicts, stderr } = await duplicate('counter.mjs');
  expect(verdicts).toMatchObject({ 'POST /late': 'race', 'POST /mutex': 'same', 'POST /gateway': 'race', 'POST /forwarded': 'race' });
  expect(verdicts['POST /callbacks']).toBe('withoutLine');
  // Each handler has run three times, and each race has lost one of them.
  expect(stderr).toContain('{"a":"2","c":"3","b":"2",');
});

it('gives a route with a race in a variable that verdict, unless a comment silences the finding', async () => {
  const cwd = makeProject({
    'app.mjs': `import { setTimeout as sleep } from 'node:timers/promises';
      import { DatabaseSync } from 'node:sqlite';
      import { post, serve } from './serve.mjs';
      const db = new DatabaseSync(':memory:');
      db.exec('CREATE TABLE guests (mail text)');
      let total = 0;
      const url = await serve({
        async add() {
          total += await sleep(5, 1);
        },
        async silenced() {
          if (db.prepare('SELECT mail FROM guests').get()) return 409;
          await sleep(5);
          // trace-concurrency-ignore read-await-write
          db.prepare("INSERT INTO guests (mail) VALUES ('ann')").run();
        },
      });
      for (const path of ['add', 'silenced']) await post(url + '/' + path);`,
  });
  const { stdout, code } = await launchHere(cwd, ['explore', '--duplicate', 'app.mjs']);
  expect(stdout).toContain('Found a race. Write routes: 1 with a race, 0 passed, 1 not checked.');
  expect(stdout).toContain('With a race:\n  POST /add\n');
  expect(stdout).toMatch(/a comment suppresses.*\n {2}POST \/silenced\n/s);
  expect(stdout).toContain('the results of tests mean nothing in this run');
  expect(code).toBe(1);
});

it('does not pass a route whose concurrent requests both had an effect that the later one lacks, and names its line', async () => {
  const cwd = makeProject({
    'app.mjs': `import { appendFile } from 'node:fs/promises';
      import { DatabaseSync } from 'node:sqlite';
      import { post, serve } from './serve.mjs';
      const db = new DatabaseSync(':memory:');
      db.exec('CREATE TABLE sent (route text PRIMARY KEY)');
      async function send(route, isAlways) {
        const isSent = db.prepare('SELECT route FROM sent WHERE route = ?').get(route);
        if (isAlways || !isSent) await appendFile('outbox', 'mail');
        await new Promise((resolve) => setTimeout(resolve, 50));
        db.prepare('INSERT INTO sent (route) VALUES (?) ON CONFLICT (route) DO UPDATE SET route = excluded.route').run(route);
      }
      const url = await serve({ once: () => send('once', false), always: () => send('always', true) });
      for (const path of ['once', 'always']) await post(url + '/' + path);`,
  });
  const { routes } = JSON.parse((await launchHere(cwd, ['explore', '--duplicate', '--json', 'app.mjs'])).stdout);
  expect(routes[0]).toMatchObject({ reasonCode: 'calledTwice', repeats: [{ message: 'a change of the file outbox', place: { line: 8 } }] });
  expect(routes[1]).not.toHaveProperty('repeats');
});

it('finds a race that ends in an uncaught error, and repeats the requests that the program sends from there on', async () => {
  const cwd = makeProject({
    'app.mjs': `import { createServer } from 'node:http';
      import { DatabaseSync } from 'node:sqlite';
      import { setTimeout as sleep } from 'node:timers/promises';
      import { post } from './serve.mjs';
      const db = new DatabaseSync(':memory:');
      db.exec('CREATE TABLE members (mail text UNIQUE); CREATE TABLE notes (page int)');
      const server = createServer(async ({ url }, response) => {
        if (url === '/note') return response.end(String(db.prepare('INSERT INTO notes (page) VALUES (1)').run().changes));
        if (db.prepare("SELECT mail FROM members WHERE mail = 'ann'").get()) return response.writeHead(409).end();
        await sleep(5);
        db.prepare("INSERT INTO members (mail) VALUES ('ann')").run();
        response.writeHead(201).end();
      });
      const send = (path) => post('http://127.0.0.1:' + server.address().port + path);
      // A test runner goes on with its next test.
      process.on('uncaughtException', () => sleep(50).then(() => send('/note')).then(() => process.exit()));
      server.listen(0, '127.0.0.1', () => send('/join').catch(() => {}));`,
  });
  const { routes, findings } = JSON.parse((await launchHere(cwd, ['explore', '--duplicate', '--json', 'app.mjs'])).stdout);
  expect(routes).toEqual([
    { name: 'POST /join', verdict: 'race' },
    { name: 'POST /note', verdict: 'same' },
  ]);
  expect(findings).toMatchObject([
    { message: expect.stringContaining('Two concurrent requests returned 201 and no response. Both'), place: { line: 11 } },
  ]);
});
