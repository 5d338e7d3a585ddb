// Which readings of the clock, and which steps, a search blames for a failure that depends on time.

import { expect, it } from 'vitest';
import { explainFailure } from '../../../src/explore/explainFailure.ts';
import { explainTick } from '../../../src/explore/explainTick.ts';
import { Exploration } from '../../../src/explore/exploration.ts';
import { byOutcome, classifyRun, type Runner } from '../../../src/explore/run.ts';
import { planOf, Shrinker } from '../../../src/explore/shrink.ts';
import { tickId } from '../../../src/model/schedule/ticks.ts';
import { translateText } from '../../../src/text/translate.ts';
import { fakeTimerFiles } from '../../e2e/search/fakeTimers.ts';
import { withStoredRunner } from '../explore/storedRunner.ts';

const calm = { seed: 0, delays: {} };

async function storyOf(runner: Runner, maxRuns: number) {
  const never = () => false;
  const search = new Exploration(runner, {
    seed: 0,
    maxRuns,
    jobs: () => 1,
    isTimeUp: never,
    startShrinking: () => never,
    onProgress() {},
  });
  await search.explore();
  return search.failure.story;
}

it('a tick is blamed on the readings that are compared, and not on those around or between them', () =>
  withStoredRunner(
    'Date.now();\nconst from = Date.now();\nDate.now();\nprocess.exitCode = Date.now() - from;\nDate.now();',
    async (command) => {
      const run = async (plan) => classifyRun(await command.run(plan, false), []);
      const usual = await run(calm);
      const [{ name, origins }] = usual.schedule.threads;
      const [later, { previous }] = Object.entries(origins)[2];
      const shrinker = new Shrinker(await run(planOf(0, [{ thread: name, id: tickId(previous, later), ms: 1 }])), usual, run, () => false);
      await shrinker.shrink();
      expect(explainTick(shrinker.changed.schedule, usual.schedule, shrinker.readings).order.map(({ place }) => place.line)).toEqual([
        2, 4,
      ]);
    },
  ));

it.each([
  ['not blamed for a deadline that one of its turns coincides with', 'Date.now() - from > 2', undefined],
  ['not blamed for a duration that is too short', 'Date.now() - from < 2', undefined],
  ['blamed if its turns decide, although the clock is read', 'turns > 40', [2, 4]],
])('a loop of immediates is %s', (_, condition, lines) => {
  const source = `let turns = 0;
    (function turn() { if (++turns < 300) setImmediate(turn); })();
    const from = Date.now();
    require('node:fs').stat('.', () => (process.exitCode = Number(${condition})));`;
  return withStoredRunner(source, async (command) => {
    const run = async (plan) => classifyRun(await command.run(plan, false), []);
    const usual = await run(calm);
    const [{ name, steps }] = usual.schedule.threads;
    const delayed = await run(planOf(0, [{ thread: name, id: steps.find(({ kind }) => kind === 'effect').id, ms: 4 }]));
    const shrinker = new Shrinker(delayed, usual, run, () => false);
    await shrinker.shrink();
    const { failing, passing } = byOutcome(shrinker.changed, shrinker.unchanged);
    const { order, delays } = explainFailure(failing, passing, shrinker.samples);
    expect([order?.map(({ place }) => place.line), delays[0].place.line]).toEqual([lines, 4]);
  });
});

it.each([
  ['in one callback', '(check) => check()'],
  ['around a sleep', '(check) => setTimeout(check, 3)'],
])('a search starts a new second between two readings %s, and names the callers of their helper', (_, later) => {
  // Without the tick, a second starts there in a few of 1,000 runs. The condition on the duration leaves those out.
  const source = `const now = () => Date.now();
    const from = now();
    const check = (to = now()) => (process.exitCode = Number(Math.floor(to / 1000) > Math.floor(from / 1000) && (to - from) % 3 === 1));
    (${later})(check);`;
  return withStoredRunner(source, async (command) => {
    const { order, delays } = await storyOf(command, 2);
    expect([...order, ...delays].map(({ text, place }) => [translateText(text), place.line])).toEqual([
      ['Date (app.cjs:1, called from app.cjs:2) is read', 2],
      ['the clock ticks before Date (app.cjs:1, called from app.cjs:3) is read', 3],
      ['The clock moves to the next second between these two reads.', 3],
    ]);
  });
});

it('a search names a turn of fake timers and the operation that it overtakes', () =>
  withStoredRunner(fakeTimerFiles, async (runner) => {
    expect(translateText((await storyOf(runner, 20)).sentence)).toMatch(
      /^It fails when setImmediate of the test runner \(app.cjs:3\) runs before access \(app.cjs:2\)/,
    );
  }));
