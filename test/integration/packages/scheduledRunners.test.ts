// Under the scheduler, the tests of each runner pass and replay with a DOM, fake timers and supertest.

import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeScheduleStep } from '../../../src/explore/describeStep.ts';
import { findDivergence } from '../../../src/explore/divergence.ts';
import { siteOf, userSteps } from '../../../src/model/schedule/schedule.ts';
import { translateText } from '../../../src/text/translate.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

// The last test waits until the sockets have closed. Vitest kills its worker after the tests, wherever the event loop is.
const tests = `const assert = require('node:assert');
it('has a DOM', () => new Promise((done) => window.setTimeout(done, 10, window.document.body.tagName)));
it('fakes timers', async () => {
  fake.useFakeTimers();
  const from = Date.now();
  const fired = new Promise((done) => setTimeout(() => done(Date.now() - from), 1000));
  await fake.advanceTimersByTimeAsync(1000);
  fake.useRealTimers();
  assert.equal(await fired, 1000);
});
globalThis.TextEncoder ??= require('node:util').TextEncoder;
const request = require('supertest');
it('serves', async () => void (await request((_, response) => response.end('hello')).get('/').expect('hello')));
it('ends', () => new Promise((done) => setTimeout(done, 50)));`;

const windows = { jsdom: "new (require('jsdom').JSDOM)().window", 'happy-dom': "new (require('happy-dom').Window)()" };
const sinon = `{ ${[
  "useFakeTimers() { this.clock = require('@sinonjs/fake-timers').install({ toFake: ['Date', 'setTimeout'] }); }",
  'advanceTimersByTimeAsync(ms) { return this.clock.tickAsync(ms); }',
  'useRealTimers() { this.clock.uninstall(); }',
]} }`;
const mock = `{ ${[
  "useFakeTimers: () => mock.timers.enable({ apis: ['Date', 'setTimeout'] })",
  'advanceTimersByTimeAsync: (ms) => mock.timers.tick(ms)',
  'useRealTimers: () => mock.timers.reset()',
]} }`;

const setups = Object.entries(windows).flatMap(([dom, window]) => [
  ['Jest', dom, `node_modules/jest/bin/jest.js --env=${dom === 'jsdom' ? dom : '@happy-dom/jest-environment'}`, 'fake = jest'],
  ['Vitest', dom, `node_modules/vitest/vitest.mjs run --globals --testTimeout=0 --environment=${dom}`, 'fake = vi'],
  ['Mocha', dom, 'node_modules/mocha/bin/mocha.js a.test.js', `fake = ${sinon}, window = ${window}`],
  ['node:test', dom, '--test', `{ it, mock } = require('node:test'), fake = ${mock}, window = ${window}`],
]);

it('the cache of Vitest is no real file, also if a global setup runs in its main process', async () => {
  const cwd = makeFolder({
    'vitest.config.mjs': "export default { test: { globals: true, globalSetup: 'setup.mjs', testTimeout: 0 } };",
    'setup.mjs': 'export default () => {};',
    'a.test.js': "it('passes', () => {});",
  });
  symlinkSync(join(ensureRunners('current'), 'node_modules'), join(cwd, 'node_modules'), 'junction');
  await withScheduledCommand(
    { command: [process.execPath, 'node_modules/vitest/vitest.mjs', 'run'], cwd, isInPlace: false },
    async (command) => {
      const { ended, output } = await command.run({ seed: 0, delays: {} }, false);
      expect([ended, command.limits.realFiles], output).toEqual([0, []]);
    },
  );
});

it.each(setups)('%s with %s', async (_runner, _dom, args, constants) => {
  const cwd = makeFolder({ 'package.json': '{}', 'a.test.js': `const ${constants}; ${tests}` });
  symlinkSync(join(ensureRunners('current'), 'node_modules'), join(cwd, 'node_modules'), 'junction');
  await withScheduledCommand({ command: [process.execPath, ...args.split(' ')], cwd }, async (command) => {
    const { ended, output, schedule } = await command.run({ seed: 1, delays: {}, random: { share: 0.5, minMs: 0.1, maxMs: 3 } }, true);
    expect(ended, output).toBe(0);
    const steps = schedule.threads.flatMap((thread) => userSteps(thread).map(({ id, kind }) => [kind, siteOf(thread, id)?.userCode?.line]));
    expect(steps).toContainEqual(['timer', 2]);
    // supertest starts in `then`, without a line of the test on its stack.
    expect(steps.map(([kind]) => kind)).toContain('connection');
    const names = schedule.threads.flatMap((thread) =>
      userSteps(thread).map((step) => translateText(describeScheduleStep(thread, step).text)),
    );
    expect(names, names.join()).toContainEqual(
      expect.stringMatching(/^the server receives data on the connection from .* a.test.js:13\)$/),
    );
    const replay = await command.replay(schedule);
    expect([replay.ended, findDivergence(schedule, replay.schedule)], replay.output).toEqual([0, null]);
  });
});
