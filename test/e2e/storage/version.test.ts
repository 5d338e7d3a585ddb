// Each trace names the version of Trace Concurrency that has recorded it.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, root } from '../support/runs.ts';

const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };

it.each([
  ['a whole trace', 1, false],
  ['a trace whose start was deleted', 20_000, true],
])('%s names the version that has recorded it', async (_, awaits, hasLostStart) => {
  const cwd = makeFolder();
  const cli = async (...args: string[]): Promise<string> => (await runCliHere(cwd, ...args)).stdout;
  writeFileSync(join(cwd, 'app.mjs'), `for (let round = 0; round < ${awaits}; round++) await null;`);
  await cli('run', '--quiet', '--level', 'full', '--limit', '50kB', '--out', 'run.ctrace', 'app.mjs');
  const { processes, dropped } = JSON.parse(await cli('info', '--json', 'run.ctrace'));
  expect(dropped > 0).toBe(hasLostStart);
  expect(processes).toMatchObject([{ tracerVersion: version }]);
});
