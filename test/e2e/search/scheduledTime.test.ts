// The clock of a scheduled program: in contexts, between two readings, and with a server of its own.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { explainTick } from '../../../src/explore/explainTick.ts';
import { aimTicks, withNewSecond } from '../../../src/explore/newSecond.ts';
import { planOf } from '../../../src/explore/shrink.ts';
import { translateText } from '../../../src/text/translate.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { root } from '../support/runs.ts';

const calm = { seed: 0, delays: {} };
const program = (source: string) => ({ command: [process.execPath, 'app.cjs'], cwd: makeFolder({ 'app.cjs': source }) });

it('a program can replace the Date of a context, as jsdom and fake timers do', async () => {
  const source = `const window = require('node:vm').createContext({});
    window.Date = 'assigned';
    console.log(window.Date, Object.defineProperty(window, 'Date', { value: 'defined', configurable: true }).Date);`;
  expect((await withScheduledCommand(program(source), (command) => command.run(calm, false))).output).toBe('assigned defined\n');
});

it('a context keeps the Date and Math that the program has given it', async () => {
  const source = `const vm = require('node:vm');
    vm.createContext({ Date: undefined, Math: undefined });
    console.log(vm.runInContext('Date.now() + Math.random()', vm.createContext({ Date: { now: () => 5 }, Math: { random: () => 1 } })));`;
  expect((await withScheduledCommand(program(source), (command) => command.run(calm, false))).output).toBe('6\n');
});

it('a schedule moves the clock between two readings, replays that, and names both lines', () =>
  withScheduledCommand(program('const from = Date.now();\nprocess.exitCode = new Date() - from;'), async (command) => {
    const usual = await command.run(calm, false);
    let ticked = usual;
    for (let seed = 1; seed < 10 && ticked.ended === 0; seed++)
      ticked = await command.run({ seed, delays: {}, random: { share: 0, minMs: 1, maxMs: 1 } }, false);
    expect([usual, ticked, await command.replay(ticked.schedule)].map(({ ended }) => ended)).toEqual([0, 1, 1]);
    const stories = [explainTick(ticked.schedule, usual.schedule), explainTick(usual.schedule, ticked.schedule)];
    expect(stories.map((story) => translateText(story!.sentence))).toEqual([
      'It fails when Date (app.cjs:1) is read, and the clock ticks before Date (app.cjs:2) is read.',
      'It fails when Date (app.cjs:1) is read, and Date (app.cjs:2) is read in the same millisecond. Computing takes no time under the scheduler, so this failure is real only if the code between them can be that fast.',
    ]);
  }));

it.each([
  ['in one callback', '(check) => check()'],
  ['around a sleep', '(check) => setTimeout(check, 3)'],
])('an aimed tick starts a new second between two readings %s', (_, later) => {
  // Without the tick, a second starts there in a few of 1,000 runs. The condition on the duration leaves those out.
  const source = `const now = () => Date.now();
    const from = now();
    const check = (to = now()) => (process.exitCode = Number(Math.floor(to / 1000) > Math.floor(from / 1000) && (to - from) % 3 === 1));
    (${later})(check);`;
  return withScheduledCommand(program(source), async (command) => {
    const usual = await command.run(calm, true);
    const [tick] = aimTicks(usual.schedule);
    const ticked = await command.run(withNewSecond(planOf(0, [tick]), usual.schedule), false);
    expect([usual.ended, ticked.ended]).toEqual([0, 1]);
  });
});

it('the clock ticks in a helper that another line has called often, and a doubt names the readings beyond the limit', () => {
  const source = `const now = () => Date.now();
    for (let count = 0; count < 500; count++) now();
    process.exitCode = -now() + now();
    for (let count = 0; count < 500; count++) now();`;
  return withScheduledCommand(program(source), async (command) => {
    let ended = 0;
    for (let seed = 1; seed < 15 && ended === 0; seed++)
      ({ ended } = await command.run({ seed, delays: {}, random: { share: 0, minMs: 1, maxMs: 1 } }, false));
    expect.soft(ended).toBe(1);
    expect(command.limits.doubts.map((doubt) => translateText(doubt))).toEqual([expect.stringMatching(/read Date so often.*app\.cjs/)]);
  });
});

/** Each socket starts to read only after some real time, so bytes and ends come late as they can on macOS. */
const slowLoopback = `Object.defineProperty(process, 'platform', { value: 'darwin' });
  process.noDeprecation = true;
  const { prototype } = process.binding('tcp_wrap').TCP;
  const { readStart } = prototype;
  const { waitAsync } = Atomics;
  prototype.readStart = function () {
    waitAsync(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30).value.then(() => readStart.call(this));
    return 0;
  };
  require(${JSON.stringify(join(root, 'dist/scheduler.cjs'))});`;

it('outside Linux, a program with its own server skips its waits, but no timeout overtakes what it has sent to itself', async () => {
  const request = program(`const net = require('node:net');
    const server = net.createServer().listen(0, '127.0.0.1', async () => {
      for (const [act, event] of [['write', 'data'], ['end', 'end'], ['destroy', 'end']]) {
        server.once('connection', (socket) => (act === 'write' ? socket.write('a') : socket[act]()));
        const client = net.connect(server.address().port, '127.0.0.1');
        await require('node:events').once(client, event, { signal: AbortSignal.timeout(5) });
      }
      setTimeout(process.exit, 300_000);
    });`);
  const scheduler = join(makeFolder({ 'slow.cjs': slowLoopback }), 'slow.cjs');
  expect(await withScheduledCommand({ ...request, scheduler }, (command) => command.run(calm, false))).toMatchObject({
    ended: 0,
    output: '',
  });
});
