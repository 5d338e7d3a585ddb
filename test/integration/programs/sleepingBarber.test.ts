// What the README of the lab `threads` says about all orders of its barber.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { launchHere } from '../../e2e/support/launchHere.ts';
import { root } from '../../e2e/support/runs.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

it.each([
  [[], ['stuck', 'passed']],
  [['checked'], ['passed']],
])('with the arguments %j, the barber has the endings %j', async (args, endings) => {
  const cwd = makeFolder({ 'barber.mts': readFileSync(join(root, 'src/templates/threads/example/sleepingBarber.ts')) });
  const { isComplete, outcomes } = JSON.parse(
    (await launchHere(cwd, ['explore', '--all', '--runs=100', '--json', 'barber.mts', ...args])).stdout,
  );
  expect({ isComplete, endings: [...new Set(outcomes.map(({ ending }) => ending))] }).toEqual({ isComplete: true, endings });
});
