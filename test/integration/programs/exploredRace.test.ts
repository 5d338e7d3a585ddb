// The search for a race with `--variables`, and as a tool for coding agents. Each takes some thirty runs.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { traceStartTag } from '../../../src/protocol/pageElements.ts';
import { callHere } from '../../e2e/cli/callHere.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const marker = 'Zorvath';
const race = `let city = 'Zor' + 'vath';
require('node:fs').stat('.', () => { city = 'Oslo'; });
setTimeout(() => { if (city !== 'Oslo') throw new Error('too early'); }, 2);`;

it('explore and replay record values in the same order, and the page of explore has none', async () => {
  const cwd = makeFolder({ 'race.cjs': race });
  const here = (line: string) => runCliHere(cwd, ...line.split(' '));
  await here('explore --variables-in race.cjs --jobs 1 --out race.schedule.json race.cjs');
  expect((await here('why race-failing.ctrace race.cjs:1')).stdout).toContain(marker);
  const records = readFileSync(join(cwd, 'race-failing.html'), 'utf8').split(traceStartTag).at(-1)!.split('<')[0];
  expect(gunzipSync(Buffer.from(records, 'base64')).includes(marker)).toBe(false);
  expect((await here('replay race.schedule.json --variables --trace again.ctrace')).stderr).toContain('in the same order');
  expect((await here('why again.ctrace race.cjs:1')).stdout).toContain(marker);
});

it('the tool explore names the two events of a race, and returns the end of the output', async () => {
  const found = await callHere(makeFolder({ 'race.cjs': race }), 'explore', { command: ['race.cjs'], jobs: 1, timeoutSeconds: 600 });
  expect(found).toMatch(/It fails when .*race.cjs:3.* before .*race.cjs:2/);
  expect(found).toMatch(/End of the output:.*Error: too early/s);
});
