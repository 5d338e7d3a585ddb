// The order in which a scheduled program sends its commands to a database.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { aimCommands, planOfAim } from '../../../src/explore/commands/aimCommands.ts';
import { findDecidingCommands } from '../../../src/explore/commands/decidingCommands.ts';
import { orderedCommands } from '../../../src/explore/commands/orderedCommands.ts';
import { classifyRun } from '../../../src/explore/run.ts';
import { translateText } from '../../../src/text/translate.ts';
import { nodes } from '../../support/nodes.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const undelayed = { seed: 0, delays: {} };

/** Its server speaks like Redis, and answers with the number of commands so far. INCR waits for DECR, as for a lock. */
async function withProgram(code, use, node = process.execPath) {
  const received = [];
  const released = Promise.withResolvers();
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', async (bytes) => {
        for (const name of String(bytes).match(/[A-Z]{3,}/g) ?? []) {
          const count = received.push(name);
          if (name === 'DECR') released.resolve();
          if (name === 'INCR') await released.promise;
          socket.write(`:${count}\r\n`);
        }
      }),
  );
  // The program waits for this greeting, so that its commands are read in the order of their arrival.
  server.on('connection', (socket) => socket.write('+'));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const program = String.raw`import { once } from 'node:events';
    import { connect } from 'node:net';
    async function open() {
      const socket = connect(${server.address().port}, '127.0.0.1');
      await once(socket, 'data');
      return socket;
    }
    async function send(socket, name) {
      socket.write('*1\r\n$' + name.length + '\r\n' + name + '\r\n');
      return Number(String(await once(socket, 'data')).slice(1));
    }
    const a = await open();
    const b = await open();
    ${code}
    process.exit();`;
  await withScheduledCommand({ command: [node, 'app.mjs'], cwd: makeFolder({ 'app.mjs': program }) }, (command) => use(command, received));
}

const setThenGet = `const setting = send(a, 'SET');
  await new Promise((resolve) => setTimeout(resolve, 50));
  const get = await send(b, 'GET');
  const set = await setting;`;

it('a conflicting command overtakes a held one, is named as the cause, and does so again in a replay', () =>
  withProgram(`${setThenGet} if (get < set) throw new Error('stale');`, async (command, received) => {
    const run = async (plan) => classifyRun(await command.run(plan, false), []);
    const usual = await run(undelayed);
    const aim = { ...aimCommands(usual)[0], maxMs: 60_000 };
    const found = await run(planOfAim(0, aim));
    const { story, failing } = await findDecidingCommands(aim, found, run);
    expect(translateText(story.sentence)).toBe('It fails when GET reaches the server before SET.');
    await command.replay(failing.schedule);
    expect(received.join(' ')).toBe('SET GET GET SET GET SET SET GET GET SET');

    const failingControl = async () => ({ ...usual, failure: found.failure });
    expect(await findDecidingCommands(aim, found, failingControl)).toBeNull();

    const ofEarlierVersion = { seed: 0, threads: [{ ...usual.schedule.threads[0], steps: [], turns: undefined }] };
    const { schedule } = await command.replay(ofEarlierVersion);
    expect(schedule.threads[0].steps.map(({ kind }) => kind)).not.toContain('command');
  }));

const onOneConnection = `let answers = '';
  a.on('data', (bytes) => { answers += bytes; });
  const sent = [];
  const sendOnA = (name) => { sent.push(name); send(a, name); };
  send(a, 'GET').then(() => sendOnA('SET'));
  await new Promise((resolve) => setTimeout(resolve, 5));
  send(b, 'EXISTS').then(() => setTimeout(sendOnA, 50, 'GET'));
  while (answers.split(':').length <= 3) await once(a, 'data');
  if (sent[0] === 'GET') throw new Error('stale');`;

it('on a connection that callers share, a command is overtaken because the answer before it is late', () =>
  withProgram(onOneConnection, async (command) => {
    const run = async (plan) => classifyRun(await command.run(plan, false), []);
    const aimed = aimCommands(await run(undelayed)).find(({ statements }) => / SET,.* GET$/.test(statements.join()));
    const aim = { ...aimed, delay: { ...aimed.delay, ms: 2000 } };
    const { story } = await findDecidingCommands(aim, await run(planOfAim(0, aim)), run);
    expect(translateText(story.sentence)).toBe('It fails when GET reaches the server before SET.');
  }));

const mysqlAndMongo = String.raw`const packet = (number, text) => Buffer.from([text.length, 0, 0, number, ...Buffer.from(text)]);
  a.write(packet(1, '\0\x02'.padEnd(32, '\0') + 'ann\0\0'));
  a.write(packet(0, '\x03delete from stock'));
  for (const name of ['hello', 'find']) {
    const message = Buffer.alloc(48);
    message.writeInt32LE(48, 0);
    message.writeInt32LE(2013, 12);
    message.write('\x1b\0\0\0\x02' + name + '\0\x06\0\0\0carts', 21);
    b.write(message);
  }
  await new Promise((resolve) => setTimeout(resolve, 5));
  await send(await open(), 'GET');`;

it('the commands of MySQL and MongoDB get turns too', () =>
  withProgram(mysqlAndMongo, async (command) => {
    const { schedule } = await command.run(undelayed, false);
    expect(
      orderedCommands(schedule)
        .map(({ name }) => name)
        .sort(),
    ).toEqual(['DELETE stock', 'GET', 'find carts']);
  }));

const lockThenLeave = `const locked = send(a, 'INCR');
  await new Promise((resolve) => setTimeout(resolve, 5));
  await Promise.all([locked, send(b, 'DECR')]);
  send(a, 'SET');
  a.end();
  send(b, 'DEL');`;

it.each(nodes)('a run goes on while a command waits for a lock, and loses none at its end, in Node.js $version', ({ path }) =>
  withProgram(
    lockThenLeave,
    async (command, received) => {
      const { ended, schedule } = await command.run(undelayed, false);
      expect([ended, Object.values(schedule.threads[0].turns).map(({ unanswered }) => unanswered)]).toEqual([0, [[], [1]]]);
      await expect.poll(() => received.toSorted(), { timeout: 30_000 }).toEqual(['DECR', 'DEL', 'INCR', 'SET']);
    },
    path,
  ),
);
