// The scheduler replaces internals of the event loop that differ between the versions of Node.js.

import { expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { withConformanceProgram } from '../../support/scheduledRuns.ts';

it.each(nodes)('the phases of the event loop keep their order on Node $version while many steps are delayed', async ({ path }) => {
  const plan = { seed: 1, delays: {}, random: { share: 0.3, minMs: 0.1, maxMs: 100 } };
  const { ended, output, schedule } = await withConformanceProgram('phases.mjs', path, (command) => command.run(plan, false));
  expect({ ended, output }).toEqual({ ended: 0, output: '' });
  expect(schedule.threads.flatMap(({ steps }) => steps)).not.toEqual([]);
});

it.each(nodes)('a file that a job has written has the virtual time, on Node $version', async ({ path }) => {
  const { ended, output } = await withConformanceProgram('fileTimes.mjs', path, (command) => command.run({ seed: 0, delays: {} }, false));
  expect({ ended, output }).toEqual({ ended: 0, output: '' });
});
