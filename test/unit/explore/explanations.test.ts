// What an exploration says about a failure that needs no delay.

import { expect, it } from 'vitest';
import { Exploration } from '../../../src/explore/exploration.ts';
import type { Runner } from '../../../src/explore/run.ts';
import type { Plan } from '../../../src/model/schedule/contract.ts';
import type { ScheduledRun, ScheduleStep } from '../../../src/model/schedule/schedule.ts';
import { translateText } from '../../../src/text/translate.ts';

async function explain(runOf: (plan: Plan) => ScheduledRun): Promise<readonly string[]> {
  const never = (): boolean => false;
  const runner: Runner = {
    run: async (plan) => runOf(plan),
    replay: async ({ seed, threads }) => runOf({ seed, delays: Object.fromEntries(threads.map(({ name, delays }) => [name, delays])) }),
  };
  const exploration = new Exploration(runner, {
    seed: 0,
    maxRuns: 50,
    jobs: () => 1,
    isTimeUp: never,
    startShrinking: () => never,
    onProgress() {},
  });
  await exploration.explore();
  const { sentence, delays } = exploration.failure!.story;
  return [sentence, ...delays.map(({ text }) => text)].map((text) => translateText(text));
}

function siteAt(api: string, line: number) {
  const call = { file: 'app.mjs', line, column: 1 };
  return { api, call, userCode: call, isIndirect: false, isBackground: false };
}

/** A program that fails if `stat` completes before its timer of 2 ms fires. */
function raceOf({ seed, delays }: Plan): ScheduledRun {
  const lateMs = delays.main?.['stat.0#0'] ?? 0;
  const steps: ScheduleStep[] = [
    { id: 'stat.0#0', lineage: 'stat', kind: 'completion', atMs: 0.1 + lateMs },
    { id: 'timer.0#0', lineage: 'timer', kind: 'timer', atMs: 2 },
  ];
  steps.sort((a, b) => a.atMs - b.atMs);
  const sites = { timer: siteAt('setTimeout', 3), stat: siteAt('stat', 4) };
  const thread = { name: 'main', epochMs: 0, sites, steps, delays: lateMs > 0 ? { 'stat.0#0': lateMs } : {} };
  return { ended: Number(steps[0].kind !== 'timer'), output: '', schedule: { seed, threads: [thread] } };
}

it('finds a test that fails without delays and passes with one', async () => {
  expect(await explain(raceOf)).toEqual([
    'It fails when stat (app.mjs:4) completes before setTimeout (app.mjs:3) fires.',
    expect.stringMatching(/^stat \(app.mjs:4\) is fast. It passes if that takes 1.9\d* ms longer.$/),
  ]);
});

/** A program that fails unless each of its five calls of `stat` completes after its timer. */
function repeatedRaceOf({ seed, delays: { main: delays = {} } }: Plan): ScheduledRun {
  const round = (count: number): ScheduleStep[] => [
    { id: `stat.${count}#0`, lineage: `stat ${count}`, kind: 'completion', atMs: count + (delays[`stat.${count}#0`] ?? 0) },
    { id: `timer.${count}#0`, lineage: `timer ${count}`, kind: 'timer', atMs: count + 200 },
  ];
  const rounds = [0, 1, 2, 3, 4].map(round);
  const steps = rounds.flat().sort((a, b) => a.atMs - b.atMs);
  const thread = { name: 'main', epochMs: 0, sites: { timer: siteAt('setTimeout', 3), stat: siteAt('stat', 4) }, steps, delays };
  return { ended: Number(rounds.some(([stat, timer]) => stat.atMs < timer.atMs)), output: '', schedule: { seed, threads: [thread] } };
}

it('finds a passing order for a program that loses its race every time', async () => {
  expect(await explain(repeatedRaceOf)).toEqual(['It fails when stat (app.mjs:4) completes before setTimeout (app.mjs:3) fires.']);
});

it('blames Math.random, and not the order, if the seed decides', async () => {
  expect(await explain(({ seed }) => ({ ended: seed % 2, output: '', schedule: { seed, threads: [] } }))).toEqual([
    expect.stringContaining('depends on Math.random'),
  ]);
});
