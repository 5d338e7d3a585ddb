// A search keeps the main process of Vitest between its runs, unless that could change a result.

import { mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import type { CommandRun, ScheduledCommand } from '../../../src/host/explore/scheduledCommand.ts';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { cleanText } from '../../../src/model/texts/cleanText.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder, startCli } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { lazily } from '../support/inTurn.ts';

const vitest = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', '--globals', '--testTimeout=0'];
const plan = { seed: 0, delays: {} };
const passes = "it('passes', () => {});";
const itWithGroups = it.skipIf(process.platform === 'win32');

function makeProject(files: Readonly<Record<string, string>>): string {
  const cwd = writeFiles(makeFolder(), files);
  mkdirSync(join(cwd, 'node_modules'), { recursive: true });
  symlinkSync(realpathSync(join(import.meta.dirname, '../../../node_modules/vitest')), join(cwd, 'node_modules/vitest'), 'junction');
  return cwd;
}

function inProject<Result>(
  files: Readonly<Record<string, string>>,
  use: (command: ScheduledCommand) => Promise<Result>,
  options: object = {},
): Promise<Result> {
  return withScheduledCommand({ command: vitest, cwd: makeProject(files), ...options }, use);
}

const runKept = (command: ScheduledCommand): Promise<CommandRun> => command.runKeepingRunner(plan, false);
const pidsIn = ({ output }: CommandRun): readonly number[] => /pids (\d+) (\d+)/.exec(cleanText(output))!.slice(1).map(Number);
const withoutNumbers = ({ streams }: CommandRun): string => JSON.stringify(streams).replaceAll(/Duration.*?\\n|[\d.]+m?s|\d+/g, '');

describe.skipIf(process.platform === 'win32')('a search that keeps its runner', () => {
  const testOf = (file: string): string => `import value from ${JSON.stringify(file)};
    it('needs 2', () => {
      console.log('pids', process.ppid, process.pid, process.env.LOADS);
      expect(value).toBe(2);
    });`;
  const search = lazily(() => {
    // The file is outside of the project, because the copy of a project keeps its first state.
    const value = join(realpathSync(makeFolder({ 'value.js': 'export default 1;' })), 'value.js');
    const cwd = makeProject({
      'vitest.config.mjs': "process.env.LOADS = `${process.env.LOADS ?? ''}x`; export default {};",
      'a.test.js': testOf(value),
    });
    return withScheduledCommand({ command: vitest, cwd, isInPlace: false }, async (command) => {
      const [first, fresh, kept] = [await runKept(command), await command.run(plan, false), await runKept(command)];
      writeFileSync(value, 'export default 2;');
      return { first, fresh, kept, changed: await runKept(command) };
    });
  });

  it('gives each run a fresh test process and the report of a fresh runner, and ends the runner with the search', async () => {
    const { first, fresh, kept } = await search();
    const [[runner, firstTest], [keptRunner, keptTest]] = [pidsIn(first), pidsIn(kept)];
    expect([first.hasKeptRunner, kept.hasKeptRunner, keptRunner, keptTest === firstTest]).toEqual([undefined, true, runner, false]);
    expect([kept.ended, kept.isUnlikeFresh, withoutNumbers(kept)]).toEqual([1, undefined, withoutNumbers(fresh)]);
    expect(kept.schedule.threads.map(({ name }) => name)).toEqual(fresh.schedule.threads.map(({ name }) => name));
    expect(isRunning(runner)).toBe(false);
  });

  it('runs the files as they are now, and forgets the exit code of the run before', async () => {
    const { kept, changed } = await search();
    expect([kept, changed]).toMatchObject([{ ended: 1 }, { ended: 0, hasKeptRunner: true }]);
  });
});

itWithGroups('notices that a package of the configuration has set its variable only in the first run', async () => {
  const files = {
    'node_modules/settings/package.json': '{}',
    'node_modules/settings/index.js': "process.env.DATABASE = 'shop';",
    'vitest.config.mjs': "import 'settings'; export default {};",
    'a.test.js': passes,
  };
  const runs = await inProject(files, async (command) => [await runKept(command), await runKept(command)]);
  expect(runs.map(({ ended, isUnlikeFresh }) => [ended, isUnlikeFresh])).toEqual([
    [0, undefined],
    [0, true],
  ]);
});

itWithGroups('outlives the timer with which Vitest ends a process that hangs after its run', async () => {
  const options = { command: [...vitest, '--teardownTimeout=1500'] };
  const files = { 'a.test.js': "it('takes longer', () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1600));" };
  const [, kept] = await inProject(files, async (command) => [await runKept(command), await runKept(command)], options);
  expect([kept.ended, /Tests +1 passed/.test(cleanText(kept.output))], kept.output).toEqual([0, true]);
});

itWithGroups.each([
  [
    'a global setup',
    { 'vitest.config.mjs': "export default { test: { globalSetup: 'b.mjs' } };", 'b.mjs': 'export default () => {};' },
    {},
  ],
  ['a pool of threads', {}, { command: [...vitest, '--pool=threads'] }],
  ['a test that starts a process', { 'a.test.js': "it('starts', () => void require('node:child_process').execSync('true'));" }, {}],
  [
    'a server of the configuration',
    { 'vitest.config.mjs': "import net from 'node:net'; net.createServer().listen(0, '127.0.0.1').unref(); export default {};" },
    {},
  ],
  ['a command to reset the data', {}, { reset: 'true' }],
  ['a script around Vitest', {}, { command: ['sh', '-c', '"$@" && true', 'sh', ...vitest] }],
])('starts the runner anew after %s', async (_, files, options) => {
  const runs = await inProject(
    { 'a.test.js': passes, ...files },
    async (command) => [await runKept(command), await runKept(command)],
    options,
  );
  expect(runs.map(({ ended, hasKeptRunner }) => [ended, hasKeptRunner])).toEqual([
    [0, undefined],
    [0, undefined],
  ]);
});

itWithGroups('ends a kept runner at the time limit', async () => {
  const files = {
    'a.test.js': `const fs = require('node:fs');
      it('hangs the second time', () => { console.log('pids', process.ppid, 0); if (fs.existsSync('ran')) for (;;); fs.writeFileSync('ran', ''); });`,
  };
  await inProject(files, async (command) => {
    const [runner] = pidsIn(await runKept(command));
    command.limitMs = 500;
    expect([(await runKept(command)).ended, isRunning(runner)]).toEqual(['timeLimit', false]);
  });
});

itWithGroups('leaves no runner behind if the search is killed', async () => {
  const log = join(makeFolder({ pids: '' }), 'pids');
  const cwd = makeProject({
    'a.test.js': `it('logs', () => require('node:fs').appendFileSync(${JSON.stringify(log)}, process.ppid + ' '));`,
  });
  const { child } = startCli(cwd, 'explore', '--jobs=1', '--runs=40', '--allow', log, '--', ...vitest);
  const findKept = (): string => /\b(\d+) \1 /.exec(readFileSync(log, 'utf8'))![1];
  const runner = Number(await vi.waitFor(findKept, { timeout: 100_000 }));
  child.kill('SIGKILL');
  await vi.waitFor(() => expect(isRunning(runner)).toBe(false), { timeout: 100_000 });
});
