// A scheduled run names each real file that it changes, and no other.

import { readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Consent } from '../../../src/host/explore/consent.ts';
import { ScheduledCommand } from '../../../src/host/explore/scheduledCommand.ts';
import { quoteForShell } from '../../../src/host/system/quoteForShell.ts';
import { nodes } from '../../support/nodes.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { launchHere } from '../support/launchHere.ts';

const dist = join(import.meta.dirname, '../../../dist');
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
  fs.mkdirSync('link/.npm');
  await fs.promises.writeFile('link/.npm/own', 'x');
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
  const command = new ScheduledCommand({
    kind: 'command',
    command: [path, '--no-warnings', 'app.mjs'],
    cwd,
    environment: { ...process.env, VOLUME: volume },
    preload: join(dist, 'preload.cjs'),
    scheduler: join(dist, 'scheduler.cjs'),
    isInPlace: false,
    signal: new AbortController().signal,
    consent: new Consent(),
  });
  onTestFinished(() => command.dispose());
  expect(await command.run({ seed: 0, delays: {} }, false)).toMatchObject({ ended: 0, output: '' });
  const names = ['absolute', 'callback', 'changed', 'copied', 'dangling', 'db', 'deleted', 'new/folder', 'ofChild', 'promise', 'renamed'];
  expect(command.limits.realFiles).toEqual(['.npm', '.npm/own', ...names].map((name) => join(volume, name)));
});

it.each([[['app.js']], [['--faults=power', '--start=node app.js']]])(
  'explore %j changes a real file once without consent, and reports it with consent',
  async (options) => {
    const file = join(realpathSync(makeFolder({ data: '' })), 'data');
    const cwd = makeFolder({
      'app.js': `require('node:fs').appendFileSync(${JSON.stringify(file)}, 'x');
      const server = require('node:net').createServer().listen(0); setTimeout(() => server.close(), 50);`,
    });
    const explore = (...more) => launchHere(cwd, ['explore', ...more, '--runs=2', '--no-timeline', '--json', ...options]);
    expect(await explore()).toMatchObject({ code: 2, stderr: expect.stringContaining(`outside its copy: ${file}.`) });
    expect(readFileSync(file, 'utf8')).toBe('x');
    const { stdout } = await explore('--allow', file);
    expect(JSON.parse(stdout)).toMatchObject({
      realFiles: [file],
      doubts: expect.arrayContaining([expect.objectContaining({ values: [file] })]),
    });
  },
);

it('the files that runs create in the temporary folder need no consent, but one that was there does, also with --in-place', async () => {
  const temporary = realpathSync(makeFolder({ existing: '' }));
  const cwd = makeFolder({
    'app.js': `const fs = require('node:fs');
      const base = process.argv[2] + '/';
      fs.appendFileSync(base + 'log', 'x');
      fs.mkdirSync(base + 'a/b', { recursive: true });
      for (const folder of [base + 'a', fs.mkdtempSync(base + 'random')]) fs.rmSync(folder, { recursive: true });
      if (fs.readFileSync(base + 'log', 'utf8') === 'xx') fs.writeFileSync(base + 'existing', 'x');`,
  });
  const { stderr } = await launchHere(cwd, ['explore', '--in-place', 'app.js', temporary]);
  expect(stderr.match(/--allow \S+/g)).toEqual([`--allow ${quoteForShell(join(temporary, 'existing'))}`]);
  expect(readFileSync(join(temporary, 'log'), 'utf8')).toBe('xx');
});

it('a failure that only the copy has caused is said to be that', async () => {
  const parent = realpathSync(
    writeFiles(makeFolder(), { 'shared/queue.txt': '', 'project/app.js': "require('node:fs').readFileSync('../shared/queue.txt');" }),
  );
  const { code, stderr } = await launchHere(join(parent, 'project'), ['explore', 'app.js']);
  expect([code, stderr]).toEqual([2, expect.stringContaining(`that copy lacks ${join(parent, 'shared')}; use --in-place`)]);
});
