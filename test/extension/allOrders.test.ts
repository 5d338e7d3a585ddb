// From a search that finds nothing to all orders of a small program, and the steps of one outcome.

import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { newViewOptions } from '../../src/layout/rows.ts';
import { openWindow } from '../support/standIn/openWindow.ts';

const program = `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
async function say(word, afterMs) {
  await sleep(afterMs);
  console.log(word);
}
say('--variables', 1);
say('late', 2);
`;

it('offers all orders after a search, and a click on an outcome opens its steps', async () => {
  const w = openWindow({ isLive: true, settings: { 'explore.runs': 1, findings: 'never' } });
  writeFileSync(w.path('words.cjs'), program);
  await w.execute('findFailure', w.uri('words.cjs'));
  await w.result().click('Try All Orders');
  const { text } = w.result();
  expect(text).toContain('All orders were tried: 2 outcomes, and none fails.');
  expect(text).toContain('2. prints “late” “--variables”, and passes');
  expect(text).not.toMatch(/Try All Orders|More/);

  await w.result().click('2. prints');
  const source = await (await w.timeline()).read();
  await source.whenComplete();
  const { swimLanes } = await source.rows({ ...newViewOptions, axis: 'logical' });
  expect(swimLanes.picture.steps.flatMap(({ effects }) => effects).filter((each) => each.startsWith('“'))).toEqual([
    '“late”',
    '“--variables”',
  ]);
});
