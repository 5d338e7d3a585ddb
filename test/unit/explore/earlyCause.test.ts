// How many runs a cause takes, and what is printed before the search has ended.

import { expect, it } from 'vitest';
import { createGrowingText } from '../../../src/cli/explore/explorationText.ts';
import { styleFor } from '../../../src/cli/terminal/style.ts';
import { Exploration } from '../../../src/explore/exploration.ts';
import { singleDelaysFor } from '../../../src/explore/shrink.ts';
import type { ExplorationReport } from '../../../src/model/schedule/report.ts';
import type { Delays, Schedule, ScheduledRun, ScheduleStep } from '../../../src/model/schedule/schedule.ts';

function siteAt(api: string, line: number) {
  const call = { file: 'app.mjs', line, column: 1 };
  return { api, call, userCode: call, isIndirect: false, isBackground: false };
}

/** `stat` completes at 1 ms, and timers fire at these times. */
function scheduleOf(timersMs: readonly number[], delays: Delays): Schedule {
  const steps: ScheduleStep[] = [
    { id: 'stat.1#0', lineage: 'stat', kind: 'completion', atMs: 1 + (delays['stat.1#0'] ?? 0) },
    ...timersMs.map((atMs, index): ScheduleStep => ({ id: `timer.${index}#0`, lineage: `timer${index}`, kind: 'timer', atMs })),
  ];
  const sites = { stat: siteAt('stat', 1), timer: siteAt('setTimeout', 2) };
  return { seed: 0, threads: [{ name: 'main', epochMs: 0, sites, steps: steps.sort((a, b) => a.atMs - b.atMs), delays }] };
}

/** Returns the text that is printed after each number of runs. */
async function explore(timersMs: readonly number[], fails: (lateMs: number, runs: number) => boolean): Promise<Record<number, string>> {
  let runs = 0;
  const printed: Record<number, string> = {};
  const addedText = createGrowingText({ ...styleFor(process.stdout), width: 200 });
  const run = async (delays: Delays = {}): Promise<ScheduledRun> => ({
    ended: Number(fails(delays['stat.1#0'] ?? 0, ++runs)),
    output: '',
    schedule: scheduleOf(timersMs, delays),
  });
  const print = (isFinal: boolean): void => {
    const { failure } = exploration;
    const common = { version: 1, runs: 2, orders: 2, durationMs: runs, isCanceled: false, doubts: [], file: null, servers: [] } as const;
    const report: ExplorationReport = failure
      ? {
          ...common,
          file: 'a.json',
          kind: 'failure',
          failure: { ...failure, error: `late ${runs}`, output: '', file: 'a.json', timelines: null },
        }
      : { ...common, kind: 'noFailure', unconfirmed: 1, error: 'late' };
    printed[runs] = addedText(report, isFinal).trim();
  };
  const never = (): boolean => false;
  const exploration = new Exploration(
    { run: ({ delays }) => run(delays.main), replay: ({ threads }) => run(threads[0].delays) },
    { seed: 0, maxRuns: 2, jobs: () => 1, isTimeUp: never, startShrinking: () => never, onProgress() {}, onFailure: () => print(false) },
  );
  await exploration.explore();
  print(true);
  return printed;
}

it.each([
  ['a sleep', [101]],
  ['a loop of sleeps', Array.from({ length: 100 }, (_, turn) => turn + 2)],
])('prints the failure of %s after three runs, its cause after six, and nothing twice', async (_, timersMs) => {
  expect(await explore(timersMs, (lateMs) => lateMs > 100)).toEqual({
    3: expect.stringMatching(/Found a failure.*\n {2}late 3\n\n {2}Replay it: .*a.json$/),
    6: expect.stringMatching(/^.*It fails when setTimeout \(app.mjs:2\) fires before stat .*\n.*First.*\n.*Second.*$/),
    14: 'These delays are enough to cause that order:\n  stat (app.mjs:1) takes 100 ms longer.',
  });
});

it('does not blame a timer that has overtaken a step whose duration alone decides', async () => {
  expect(Object.values(await explore([101], (lateMs) => lateMs > 95))[1]).toMatch(/were not found.*takes 95(\.0)? ms/s);
});

it('takes back a cause that a further replay refutes', async () => {
  const printed = await explore([101], (lateMs, runs) => lateMs > 100 && runs < 7);
  expect(Object.values(printed)[2]).toMatch(/^Further runs did not confirm that cause.\n\n.*No repeatable failure/);
});

it('replaces two long delays that almost cancel each other with their difference', () => {
  const changed = scheduleOf([216], { 'stat.1#0': 215.5, 'other.1#0': 205 });
  expect(singleDelaysFor(changed, scheduleOf([11], {}))).toMatchObject([{ id: 'stat.1#0', ms: expect.closeTo(10, 1) }]);
});

it.each([
  ['once, after six runs have passed', 0, 20, [6]],
  ['not if few runs are left', 0, 10, []],
  ['not if a run has failed', 1, 20, []],
])('records variables %s', async (_, ended, maxRuns, expected) => {
  const recordedAfter: number[] = [];
  const run = async (): Promise<ScheduledRun> => ({ ended, output: '', schedule: scheduleOf([5], {}) });
  const findVariables = (): Promise<ScheduledRun> => {
    recordedAfter.push(exploration.runs);
    return run();
  };
  const never = (): boolean => false;
  const options = { seed: 0, maxRuns, jobs: () => 2, isTimeUp: never, startShrinking: () => never, onProgress() {} };
  const exploration = new Exploration({ run, replay: run, findVariables }, options);
  await exploration.explore();
  expect(recordedAfter).toEqual(expected);
});
