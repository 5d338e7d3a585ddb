// The tracer records what `why` needs. test/unit/recorded/why.test.ts judges the whole answers on a stored run of the same program.

import { expect, it } from 'vitest';
import { askWhy, at, firstSteps, flowsFolder, laterSteps, step } from '../../support/valueFlows.ts';
import { record } from '../support/record.ts';

it('a fresh recording leads from each value to its origin', async () => {
  const { trace } = await record(['--variables', 'flows.mjs'], { cwd: flowsFolder, node: process.execPath });
  const steps = [
    ...firstSteps,
    ...laterSteps,
    ['the answer of a server', 'sum', step('message', 'answer')],
    ['the job of a worker', 'area', step('message', 'job')],
    ['a callback of then', 'half', step('computed', 'then')],
  ];
  for (const [title, name, expected] of steps) expect.soft((await askWhy(trace, at(name))).origins, title).toContainEqual(expected);
  expect((await askWhy(trace, at('half'))).title).toContain('expected = 44 (recorded run 2 of 3)');
  expect((await askWhy(trace, '--output', 'wrong sum')).origins[0].message).toContain(`GET /7 ran rate.factor = 7 at ${at('factor')}`);
});
