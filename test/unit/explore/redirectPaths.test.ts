// Paths in arguments and variables lead to the copy of the project.

import { mkdirSync, mkdtempSync, realpathSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { redirectPaths } from '../../../src/host/explore/redirectPaths.ts';

const home = realpathSync(mkdtempSync(join(tmpdir(), 'trace-concurrency-test-')));
for (const folder of ['my app/data', 'my app 2', 'my app-old']) mkdirSync(join(home, folder), { recursive: true });
symlinkSync(join(home, 'my app/data'), join(home, 'link'));
const redirect = (text) => redirectPaths(text.replaceAll('~', home), join(home, 'my app'), '/the copy').replaceAll(home, '~');

it.each([
  ['~/my app', '/the copy'],
  ['--out=~/my app/new/file', '--out=/the copy/new/file'],
  ['-o~/my app/', '-o/the copy/'],
  ['/usr/bin:~/my app:~/my app/bin', '/usr/bin:/the copy:/the copy/bin'],
  ['DATA="~/my app" node a.js', 'DATA="/the copy" node a.js'],
  ['{"folder":"~/link/x"}', '{"folder":"/the copy/data/x"}'],
  ['sqlite://~/my app/db?mode=rw', 'sqlite:///the copy/db?mode=rw'],
  ['file://~/my%20app/db', 'file:///the%20copy/db'],
  ['~/my app 2/../my app/x', '/the copy/x'],
])('%s leads to %s', (text, expected) => {
  expect(redirect(text)).toBe(expected);
});

it.each(['~', '~/my app 2', '~/my app-old/x', '~/my app.log', '/backup~/my app', '~/my app/../my app 2', 'http://host~/my app'])(
  '%s stays as it is',
  (text) => {
    expect(redirect(text)).toBe(text);
  },
);
