// What an exploration concludes when the outcome doesn't depend on the schedule, or a run can't start.

import { expect, it } from 'vitest';
import { Exploration } from '../../../src/explore/exploration.ts';
import { createRandom } from '../../../src/model/schedule/random.ts';
import type { ScheduledRun } from '../../../src/model/schedule/schedule.ts';

/** `exitCodeOf` gets the number of earlier runs. */
function explorationOf(exitCodeOf: (count: number) => number, jobs = 1): Exploration {
  let count = 0;
  const run = async ({ seed }: { readonly seed: number }): Promise<ScheduledRun> => {
    const thread = { name: 'main', epochMs: 0, sites: {}, steps: [], delays: { 'site.1#0': 0.01 } };
    return { ended: exitCodeOf(count++), output: '', schedule: { seed, threads: [thread] } };
  };
  const never = (): boolean => false;
  return new Exploration(
    { run, replay: run },
    { seed: 0, maxRuns: 50, jobs, isTimeUp: never, startShrinking: () => never, onProgress() {} },
  );
}

it('rarely reports a failure that happens by chance as one that can be replayed', async () => {
  const explorations = Array.from({ length: 100 }, (_, seed) => {
    const random = createRandom(String(seed));
    return explorationOf(() => Number(random() < 0.5));
  });
  await Promise.all(explorations.map((exploration) => exploration.explore()));
  expect(explorations.filter(({ failure }) => failure !== undefined).length).toBeLessThan(10);
  expect(explorations.filter(({ failure, unconfirmed }) => failure === undefined && unconfirmed.length === 0)).toEqual([]);
});

it('continues with all runs if only the first one fails', async () => {
  const exploration = explorationOf((count) => Number(count === 0));
  await exploration.explore();
  expect(exploration).toMatchObject({ runs: 50, hasPassed: true, failure: undefined, unconfirmed: [{ ended: 1 }] });
});

it('starts no further run after one could not be started', async () => {
  const exploration = explorationOf((count) => (count === 3 ? expect.fail('no space left') : 0), 4);
  await expect(exploration.explore()).rejects.toThrow('no space left');
  await new Promise(setImmediate);
  expect(exploration.runs).toBeLessThan(10);
});
