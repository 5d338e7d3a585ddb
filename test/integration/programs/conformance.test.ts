// The scheduler keeps the order of a long run.

import { expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { withConformanceProgram } from '../../support/scheduledRuns.ts';

it.each(nodes)('manySteps.mjs keeps its promises on Node $version while many steps are delayed', async ({ path }) => {
  const plan = { seed: 1, delays: {}, random: { share: 0.3, minMs: 0.1, maxMs: 100 } };
  const { ended, output, schedule } = await withConformanceProgram('manySteps.mjs', path, (command) => command.run(plan, false));
  expect({ ended, output }).toEqual({ ended: 0, output: '' });
  expect(schedule.threads.flatMap(({ steps }) => steps)).not.toEqual([]);
});
