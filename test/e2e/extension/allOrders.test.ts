// Find a Failure tries all orders of a small program, continues at its limit, and opens the steps of an outcome.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { openWindow } from '../../support/standIn/openWindow.ts';
import { root } from '../../support/standIn/workspace.ts';
import { start } from '../../unit/cli/commandLine.ts';

const program = `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
async function say(word, afterMs) {
  await sleep(afterMs);
  console.log(word);
}
say('--variables', 1);
say('late', 2);
`;

it('tries all orders of a small program first, and a click on an outcome opens its steps', async () => {
  const w = openWindow({ isLive: true, settings: { 'explore.runs': 1, findings: 'never' } });
  writeFileSync(w.path('words.cjs'), program);
  await w.execute('findFailure', w.uri('words.cjs'));
  const { text } = w.result();
  expect(text).toContain('All orders were tried: 2 outcomes, and none fails.');
  expect(text).toContain('2. prints “late” “--variables”, and passes');
  expect(text).not.toMatch(/Try All Orders|More|Continue/);

  await w.result().click('2. prints');
  const source = await (await w.timeline()).read();
  await source.whenComplete();
  const { swimLanes } = await source.rows({ ...newViewOptions, axis: 'logical' });
  expect(swimLanes.picture.steps.flatMap(({ effects }) => effects).filter((each) => each.startsWith('“'))).toEqual([
    '“late”',
    '“--variables”',
  ]);
});

it('says that a search has met its limit, and continues it', async () => {
  const w = openWindow({ files: { 'words.cjs': program }, settings: { findings: 'never' } });
  /** Runs the command line that the editor has asked for, with a limit of one run. */
  async function searchOnce() {
    const search = await w.nextProcess();
    const args = search.args.map((word) => (word === '--all-if-small' ? '--all' : word));
    const limited = [...args.slice(0, args.indexOf('--seed')).filter((_, at) => ![args[at], args[at - 1]].includes('--runs')), '--runs=1'];
    const { stdout } = await start(search.cwd, process.execPath, [
      join(root, 'dist/cli.cjs'),
      ...limited,
      ...args.slice(args.indexOf('--seed')),
    ]).ended;
    search.end(JSON.parse(stdout));
  }
  await Promise.all([w.execute('findFailure', w.uri('words.cjs')), searchOnce()]);
  expect(w.result().text).toMatch(/Not all orders were tried. So far: 1 outcome.*reached its limit of 1 run\./s);
  await Promise.all([w.result().click('Continue'), searchOnce()]);
  expect(w.result().text).toContain('All orders were tried: 2 outcomes');
});
