// Variables before a command, as a shell takes them.

import { expect, it } from 'vitest';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

const source = 'console.log(process.env.FIRST, process.env.SECOND, process.argv[2]);';

it.each([
  [['FIRST=1', 'SECOND=a=b c', 'node', 'app.cjs', 'FIRST=2'], '1 a=b c FIRST=2\n'],
  [['FIRST=1', 'SECOND=file.cjs', 'x'], '1 undefined x\n'],
])('run %j sets the variables before the program', async (args, stdout) => {
  const cwd = makeFolder({ 'app.cjs': source, 'SECOND=file.cjs': source });
  expect(await runCliHere(cwd, 'run', '--quiet', ...args)).toMatchObject({ code: 0, stdout });
});

it('explore says where a variable belongs', async () => {
  const { stderr } = await runCliHere(makeFolder({ 'app.cjs': source }), 'explore', '--runs=1', '--no-timeline', 'FIRST=1', 'app.cjs');
  expect(stderr).toContain('found the variable FIRST; set it in your shell');
});
