// Searches and replays that order the statements of real databases.

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { findRowConflicts } from '../../../src/cli/explore/findRowConflicts.ts';
import { aimCommands } from '../../../src/explore/commands/aimCommands.ts';
import { keyOf, orderedCommands } from '../../../src/explore/commands/orderedCommands.ts';
import { readFailure } from '../../../src/host/explore/savedFailure.ts';
import { replayRun } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { translateText } from '../../../src/text/translate.ts';
import { decidingOrderOf } from '../../../src/viewmodel/own/decidingOrder.ts';
import { launchHere } from '../../e2e/support/launchHere.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { serviceFolder } from '../../support/serviceCases.ts';
import { findProgram, host, type ServiceServer, startPostgres, startRedis } from '../../support/serviceServers.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const sell = `module.exports = async function sell(client) {
  const { rows } = await client.query('SELECT count FROM stock');
  await client.query('UPDATE stock SET count = $1', [rows[0].count - 1]);
};`;

it('names the two statements of a race in SQLite', { timeout: 300_000 }, async () => {
  const cwd = makeFolder({
    'app.mjs': `import { stat } from 'node:fs/promises';
      import { DatabaseSync } from 'node:sqlite';
      import { setTimeout as sleep } from 'node:timers/promises';
      const db = new DatabaseSync(':memory:');
      db.exec('CREATE TABLE stock AS SELECT 7 AS id, 2 AS count');
      async function sell() {
        const row = db.prepare('SELECT count FROM stock WHERE id = 7').get();
        await stat('.');
        db.prepare('UPDATE stock SET count = ? WHERE id = 7').run(row.count - 1);
      }
      await Promise.all([sell(), sleep(20).then(sell)]);
      process.exitCode = db.prepare('SELECT count FROM stock').get().count;`,
  });
  const { stdout } = await launchHere(cwd, ['explore', '--json', '--jobs=1', '--timeout=60s', 'app.mjs']);
  const { sentence } = JSON.parse(stdout).failure.story;
  expect(translateText(sentence)).toBe('It fails when SELECT stock (app.mjs:7) runs before UPDATE stock (app.mjs:9).');
});

describe.skipIf(!findProgram('postgres') || !findProgram('redis-server'))('with Postgres and Redis', () => {
  let server: ServiceServer;
  beforeAll(async () => {
    server = await startPostgres();
  }, 120_000);
  afterAll(() => server.stop());

  const createProject = (sellTwice) =>
    makeFolder({
      'sell.js': sell,
      'open.js': `const { Client } = require('node:module').createRequire(${JSON.stringify(join(serviceFolder, 'setup.mjs'))})('pg');
        module.exports = async () => {
          const client = new Client({ host: '${host}', port: ${server.port}, user: 'postgres' });
          await client.connect();
          return client;
        };`,
      'child.js': `require('./open.js')().then((client) => require('./sell.js')(client).then(() => client.end()));`,
      'app.mjs': `import { fork } from 'node:child_process';
        import { once } from 'node:events';
        import { createServer, get } from 'node:http';
        import { setTimeout as sleep } from 'node:timers/promises';
        import open from './open.js';
        import sell from './sell.js';
        const clients = [await open(), await open()];
        await clients[0].query('DROP TABLE IF EXISTS stock; CREATE TABLE stock AS SELECT 2 AS count');
        ${sellTwice}
        const { rows } = await clients[0].query('SELECT count FROM stock');
        for (const client of clients) await client.end();
        process.exitCode = rows[0].count;`,
    });

  it('names the statements of a hidden race with their lines and requests, and replays them', { timeout: 300_000 }, async () => {
    const cwd = createProject(`const server = createServer(async (request, response) => response.end(await sell(clients[request.url[1]])));
      await once(server.listen(0, '${host}'), 'listening');
      const ask = async (path) => (await once(get({ host: '${host}', port: server.address().port, path, agent: false }), 'response'))[0].resume();
      await Promise.all([ask('/0'), sleep(600).then(() => ask('/1'))]);
      server.close();`);
    const { stdout } = await launchHere(cwd, [
      'explore',
      '--allow=localhost',
      '--json',
      '--runs=5',
      '--timeout=60s',
      '--out=a.schedule.json',
      'app.mjs',
    ]);
    const { story, timelines } = JSON.parse(stdout).failure;
    expect(translateText(story.sentence)).toBe(
      'It fails when SELECT stock (sell.js:2) of the second request reaches the server before UPDATE stock (sell.js:3) of the first request.',
    );
    expect(readFailure(join(cwd, 'a.schedule.json')).summary).toBe(translateText(story.sentence));
    const linesIn = (path) => decidingOrderOf(replayRun(path, readRecordedRun(path))).notes.map(({ location }) => location.line);
    expect(linesIn(timelines.failing)).toEqual([2, 3]);
    expect(linesIn(timelines.passing)).toEqual([3, 2]);
    expect((await launchHere(cwd, ['replay', 'a.schedule.json'])).stderr).toContain('6 commands were sent in their recorded order.');
  });

  it('tells the commands that use the same row from those that only use the same table', () => {
    const cwd = createProject(`await clients[0].query('SELECT count FROM stock WHERE count = $1', [2]);
      for (const count of [1, 2]) await clients[1].query('DELETE FROM stock WHERE count = $1', [count]);
      await clients[1].query('INSERT INTO stock VALUES (0)');`);
    return withScheduledCommand({ command: [process.execPath, 'app.mjs'], cwd }, async (command) => {
      const run = await command.run({ seed: 0, delays: {} }, false);
      const mayShareRow = await findRowConflicts(command, run);
      const [unknown, read, ofOtherRow, ofSameRow] = orderedCommands(run.schedule).map(keyOf);
      expect([unknown, ofOtherRow, ofSameRow].map((key) => mayShareRow(read, key))).toEqual([true, false, true]);
    });
  });

  it('holds a commit until a read of what its transaction has written overtakes it', () => {
    const cwd = createProject(`for (const text of ['BEGIN', 'DELETE FROM stock WHERE count = 1']) await clients[0].query(text);
      await Promise.all([clients[0].query('COMMIT'), sleep(50).then(() => clients[1].query('SELECT count FROM stock'))]);`);
    return withScheduledCommand({ command: [process.execPath, 'app.mjs'], cwd }, async (command) => {
      const aims = aimCommands(await command.run({ seed: 0, delays: {} }, false));
      expect(aims.map(({ statements }) => statements.join())).toContainEqual(expect.stringMatching(/COMMIT,.* SELECT stock$/));
    });
  });

  it('lets the statement of another process overtake, also in a replay', () => {
    const cwd = createProject(`const { rows: [{ count }] } = await clients[0].query('SELECT count FROM stock');
      await Promise.all([clients[0].query('UPDATE stock SET count = $1', [count - 1]), once(fork('child.js'), 'exit')]);`);
    return withScheduledCommand({ command: [process.execPath, 'app.mjs'], cwd }, async (command) => {
      const usual = await command.run({ seed: 0, delays: {} }, false);
      const commands = orderedCommands(usual.schedule);
      const { thread, step } = commands.find((each) => each.name === 'UPDATE stock' && each.thread === commands[0].thread);
      const overtaking = { thread: thread.name, id: step.id, count: 1, minMs: 0, maxMs: 60_000 };
      const found = await command.run({ seed: 0, delays: {}, overtaking }, false);
      // Without its times, only the turns keep the parent behind the child.
      const threads = found.schedule.threads.map((each) => ({ ...each, steps: each.steps.map((one) => ({ ...one, atMs: 0 })) }));
      for (const { schedule } of [found, await command.replay({ seed: 0, threads })])
        expect(
          orderedCommands(schedule)
            .map(({ name }) => name[0])
            .join(''),
        ).toBe('DSSUUS');
    });
  });

  // The control run needs a cause that can be slow. After a bare timer, the search would bisect its delay in some forty more runs.
  // The client sends no handshake, whose answers would come in a varying number of reads and so give the later reads other ids.
  it('names the two commands of callers that share a connection', { timeout: 300_000 }, async () => {
    const cache = await startRedis();
    onTestFinished(() => cache.stop());
    const cwd = makeFolder({
      'app.mjs': `import { stat } from 'node:fs/promises';
        import { createRequire } from 'node:module';
        import { setTimeout as sleep } from 'node:timers/promises';
        const Redis = createRequire(${JSON.stringify(join(serviceFolder, 'setup.mjs'))})('ioredis');
        const redis = new Redis(${cache.port}, '${host}', { protocol: 2, disableClientInfo: true, enableReadyCheck: false });
        await redis.set('stock', 2);
        async function sell() {
          const count = await redis.get('stock');
          await redis.set('stock', count - 1);
        }
        await Promise.all([sell(), sleep(600).then(() => stat('.')).then(sell)]);
        process.exitCode = await redis.get('stock');
        redis.disconnect();`,
    });
    const { stdout } = await launchHere(cwd, ['explore', '--allow=localhost', '--json', '--timeout=60s', 'app.mjs']);
    const { sentence } = JSON.parse(stdout).failure.story;
    expect(translateText(sentence)).toBe('It fails when GET (app.mjs:8) reaches the server before SET (app.mjs:9).');
  });
});
