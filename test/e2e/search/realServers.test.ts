// Runs and replays with a server outside of the run, which has its own clock and answers differently each time.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { hasDiverged } from '../../../src/explore/divergence.ts';
import { externalTimeoutMs } from '../../../src/model/schedule/contract.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const undelayed = { seed: 0, delays: {} };
/** As under a debugger, no wait for a step times out, so only a fact can end it. */
const withoutTimeout = { debuggedThread: 'none' };

/**
 * The server speaks like Redis. It answers each write with the chunks of `answer`, and a number among them is a pause in milliseconds.
 * `ask(n)` sends n commands in one write, and resolves to their answers.
 */
async function withServer(answer, code, use) {
  let run = -1;
  const server = createServer({ noDelay: true }, (socket) => {
    run++;
    socket.on('error', () => {});
    socket.on('data', async (bytes) => {
      for (const chunk of answer(run, String(bytes))) await (typeof chunk === 'number' ? sleep(chunk) : socket.write(chunk));
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const program = String.raw`import { fork } from 'node:child_process';
    import { once } from 'node:events';
    import { connect } from 'node:net';
    import { setTimeout as sleep } from 'node:timers/promises';
    let socket;
    async function ask(count = 1) {
      if (!socket) await once((socket = connect(${server.address().port}, '127.0.0.1')), 'connect');
      socket.write('*1\r\n$3\r\nGET\r\n'.repeat(count));
      let text = '';
      while (text.split('\n').length <= count) text += await once(socket, 'data');
      return text.match(/\w+/g);
    }
    ${code}
    process.exit();`;
  await withScheduledCommand({ command: [process.execPath, 'app.mjs'], cwd: makeFolder({ 'app.mjs': program }) }, use);
}

const currentDate = () => [`:${Date.now()}\r\n`];

it('a replay with a real server has the real date', () =>
  withServer(currentDate, 'console.log(Date.now()); await ask();', async (command) => {
    const { schedule } = await command.run(undelayed, false);
    const startMs = Date.now();
    expect(Number((await command.replay(schedule)).output)).toBeGreaterThanOrEqual(startMs);
  }));

it.each([
  ['its own', 'await sleep(1000);'],
  ["its parent's", `if (!process.send) { await sleep(1000); await once(fork(process.argv[1]), 'exit'); process.exit(); }`],
])("%s sleep before the first connection does not put a process's Date ahead of the server", (_, sleeping) =>
  withServer(currentDate, `${sleeping} const before = Date.now(); console.log(before <= Number(await ask()));`, async (command) => {
    expect((await command.run(undelayed, false)).output).toBe('true\n');
  }),
);

it.each([
  ['a first chunk is missing', [['+a long notice', 300, ' one\r\n+two\r\n'], ['+uno\r\n+dos\r\n']]],
  ['a first chunk is added', [['+one\r\n+two\r\n'], ['+a long notice', 300, ' uno\r\n+dos\r\n']]],
  ['two answers arrive as one chunk', [['+one\r\n', 300, '+two\r\n'], ['+1\r\n+2\r\n']]],
  ['the end of an answer is late', [['+one\r\n+two\r\n'], ['+uno\r\n+d', 900, 'os\r\n']]],
])('a replay follows its schedule if %s', (_, answers) =>
  withServer(
    (run) => answers[run],
    'await ask(2); await sleep(1);',
    async (command) => {
      const recorded = await command.run(undelayed, false);
      const replayed = await command.replay(recorded.schedule);
      expect([replayed.ended, hasDiverged(recorded, replayed)]).toEqual([0, false]);
    },
  ),
);

/** The child stays connected, so only its divergence tells the parent that no message will come. */
const waitForChild = `if (!process.send) {
    await Promise.race([once(fork(process.argv[1]), 'message'), sleep(3000)]);
    process.exit();
  }`;

it.each([
  ['a timer is not started', `if (await ask() == 'job') await sleep(1);\nelse await sleep(2);`],
  ['a command is not written', `if (await ask() == 'job') await ask(); else await sleep(1);`],
  [
    'another process has diverged',
    `${waitForChild}\nif (await ask() == 'job') await sleep(1), process.send(1);\nelse await once(process, 'disconnect');`,
  ],
  [
    'a process starts with other code',
    `if (!process.send) {
      const child = fork(process.argv[1], [await ask()]);
      await Promise.race([once(child, 'message'), sleep(3000)]);
      process.exit();
    }
    if (process.argv[2] == 'job') await sleep(1), process.send(1);
    else await sleep(2);
    await once(process, 'disconnect');`,
  ],
  [
    'a process does not send its message',
    `${waitForChild}\nif (await ask() == 'job') process.send(1);\nawait once(process, 'disconnect');`,
  ],
  [
    'a worker does not send its message',
    `const { Worker, parentPort } = await import('node:worker_threads');
    if (!parentPort) await Promise.race([once(new Worker(process.argv[1]), 'message'), sleep(3000)]), process.exit();
    if (await ask() == 'job') parentPort.postMessage(1);
    await once(parentPort, 'message');`,
  ],
])('a replay stops following its schedule without a timeout if %s', (_, code) =>
  withServer(
    (run) => [run === 0 ? '+job\r\n' : '+none\r\n'],
    code,
    async (command) => {
      const recorded = await command.run(undelayed, false);
      command.limitMs = 30_000;
      expect(await command.replay(recorded.schedule, withoutTimeout)).toMatchObject({ ended: 0, hasLeftSchedule: true });
    },
  ),
);

it('a replay ends before its usual timeout if a changed statement gets no answer, as when it waits for a lock', () =>
  withServer(
    (run, written) => (written.includes('DEL') ? [] : [run === 0 ? '+GET\r\n' : '+DEL\r\n']),
    String.raw`const verb = await ask(); socket.write('*1\r\n$3\r\n' + verb + '\r\n');
    await Promise.race([once(socket, 'data'), sleep(500)]);`,
    async (command) => {
      const recorded = await command.run(undelayed, false);
      command.limitMs = externalTimeoutMs;
      expect(await command.replay(recorded.schedule)).toMatchObject({ ended: 0, hasLeftSchedule: true });
    },
  ));
