// A replay gets the same random numbers whether it is recorded or not.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

it('matching the globs of skipFiles and --variables-in takes none of the random numbers of the program', async () => {
  const cwd = makeFolder({
    'app.js': "console.log(Math.random()); require('node:path').matchesGlob('a', '*'); setImmediate(() => console.log(Math.random()));",
  });
  mkdirSync(join(cwd, '.vscode'));
  writeFileSync(join(cwd, '.vscode/launch.json'), JSON.stringify({ configurations: [{ skipFiles: ['lib/**'] }] }));
  await launchHere(cwd, ['explore', '--runs=1', '--out=a.schedule.json', 'app.js']);
  const alone = await launchHere(cwd, ['replay', 'a-passing.schedule.json']);
  const recorded = await launchHere(cwd, ['replay', '--trace=a.ctrace', '--variables-in=*.js', 'a-passing.schedule.json']);
  expect(alone.stdout).toMatch(/^0\.\d+/);
  expect(recorded.stdout).toBe(alone.stdout);
});
