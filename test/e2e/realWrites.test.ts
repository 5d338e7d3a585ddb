// A scheduled run names each real file that it changes, and no other.

import { realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ScheduledCommand } from '../../src/host/explore/scheduledCommand.ts';
import { nodes } from '../support/nodes.ts';
import { makeFolder } from '../unit/cli/commandLine.ts';
import { launchHere } from './support/launchHere.ts';

const dist = join(import.meta.dirname, '../../dist');
const program = `import fs from 'node:fs';
  import os from 'node:os';
  import { execFileSync } from 'node:child_process';
  import { DatabaseSync } from 'node:sqlite';
  fs.writeFileSync(process.env.VOLUME + '/absolute', 'x');
  fs.writeFile('link/callback', 'x', () => {});
  await fs.promises.appendFile('link/promise', 'x');
  fs.writeSync(fs.openSync('link/changed', 'r+'), 'x');
  fs.rmSync('link/deleted');
  fs.renameSync('link/renamed', 'inCopy');
  fs.mkdirSync('link/new/folder', { recursive: true });
  fs.cpSync('inCopy', 'link/copied');
  fs.symlinkSync('link/dangling', 'ahead');
  fs.writeFileSync('ahead', 'x');
  new DatabaseSync('link/db').exec('create table t(v)');
  execFileSync(process.execPath, ['-e', 'fs.writeFileSync("link/ofChild", "x")']);

  // None of these changes a real file.
  fs.readFileSync(fs.openSync('link/read', 'r+'));
  await fs.promises.writeFile('link/read', 'x', { flag: 'wx' }).catch(() => {});
  fs.mkdirSync(process.env.VOLUME, { recursive: true });
  fs.rmSync('link/missing', { force: true });
  fs.unlinkSync('ahead');
  for (const path of ['inCopy', os.devNull, os.tmpdir() + '/temporary']) fs.writeFileSync(path, 'x');`;

it.each(nodes)('the first run names the real files that it has changed, in Node.js $version', async ({ path }) => {
  const volume = realpathSync(makeFolder({ changed: '', deleted: '', renamed: '', read: '' }));
  const cwd = makeFolder({ 'app.mjs': program });
  symlinkSync(volume, join(cwd, 'link'));
  const onRealFiles = vi.fn();
  const command = new ScheduledCommand({
    kind: 'command',
    command: [path, '--no-warnings', 'app.mjs'],
    cwd,
    environment: { ...process.env, VOLUME: volume },
    preload: join(dist, 'preload.cjs'),
    scheduler: join(dist, 'scheduler.cjs'),
    isInPlace: false,
    signal: new AbortController().signal,
    onRealFiles,
  });
  onTestFinished(() => command.dispose());
  expect(await command.run({ seed: 0, delays: {} }, false)).toMatchObject({ ended: 0, output: '' });
  const names = ['absolute', 'callback', 'changed', 'copied', 'dangling', 'db', 'deleted', 'new/folder', 'ofChild', 'promise', 'renamed'];
  expect(command.limits.realFiles).toEqual(names.map((name) => join(volume, name)));
  expect(onRealFiles.mock.calls).toEqual([command.limits.doubts]);
});

it.each([[[]], [['--faults=power']]])('explore %j warns of a real file before its second run, and reports it', async (options) => {
  const file = join(realpathSync(makeFolder({ data: '' })), 'data');
  const cwd = makeFolder({ 'app.js': `require('node:fs').rmSync(${JSON.stringify(file)}, { force: true }); process.exitCode = 1;` });
  const { stdout, stderr } = await launchHere(cwd, [
    'explore',
    ...options,
    '--runs=2',
    '--jobs=1',
    '--no-timeline',
    '--json',
    '--progress',
    'app.js',
  ]);
  expect(stderr.split('\n').find((line) => !line.includes('"runs":0'))).toContain(`real and shared by all runs: ${file}.`);
  expect(JSON.parse(stdout)).toMatchObject({ realFiles: [file], doubts: [{ values: [file] }] });
});
