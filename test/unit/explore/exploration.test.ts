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
    { seed: 0, maxRuns: 50, jobs: () => jobs, isTimeUp: never, startShrinking: () => never, onProgress() {} },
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

it('does not blame Math.random for the order in which a database answers, which only a replay repeats', async () => {
  let count = 0;
  const runOf = (seed: number, ended: number): ScheduledRun => ({ ended, output: '', schedule: { seed, threads: [] } });
  const never = (): boolean => false;
  const exploration = new Exploration(
    { run: async ({ seed }) => runOf(seed, Number(++count > 1 && count < 6)), replay: async ({ seed }) => runOf(seed, Number(seed > 0)) },
    { seed: 0, maxRuns: 2, jobs: () => 1, isTimeUp: never, startShrinking: () => never, onProgress() {} },
  );
  await exploration.explore();
  expect(exploration.failure?.story.sentence.english).toContain('the two events whose order causes the failure were not found');
});

it('rules out chance without source maps, which make a run slower', async () => {
  const mapped: boolean[] = [];
  const run = async ({ seed }: { readonly seed: number }, usesSourceMaps: boolean): Promise<ScheduledRun> => {
    mapped.push(usesSourceMaps);
    return { ended: Number(seed > 0), output: '', schedule: { seed, threads: [] } };
  };
  const never = (): boolean => false;
  const exploration = new Exploration(
    { run, replay: run },
    { seed: 0, maxRuns: 2, jobs: () => 1, isTimeUp: never, startShrinking: () => never, onProgress() {} },
  );
  await exploration.explore();
  // Five repetitions of both seeds, and three replays of both runs.
  expect(mapped.slice(-16)).toEqual([...Array(10).fill(false), true, true, ...Array(4).fill(false)]);
});

it('has a doubt if it is canceled between a failure and its repetition', async () => {
  const exploration = explorationOf((count) => (count === 2 ? expect.fail('canceled') : count));
  await expect(exploration.explore()).rejects.toThrow('canceled');
  expect(exploration.doubts).toMatchObject([{ english: expect.stringContaining('A run failed') }]);
});
