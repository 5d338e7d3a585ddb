// The lanes at the stops of a debugger hold still.

import { expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { stepLabel } from '../../../src/layout/steps/stepPicture.ts';
import { unknownAwaited } from '../../../src/model/wire/records.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';

const [first, second, third] = [2, 3, 4];
const ms = 1e6;

const stopAt = (stop: number) => ({ timeNs: 100 * stop * ms, followsStep: false, location: null, statement: `count = ${stop}` });

/** Stop 1 is in the first call. That call has ended at stop 2, in the second one. The third call starts after it, and has stop 3. */
async function pictureAt(stop: number, { sinceStop = 1, ofFinding = [] as number[] } = {}) {
  const main = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
    const start = (atMs: number, task: number) => {
      records.enter(atMs * ms, 1);
      records.suspend((atMs + 1) * ms, task, 2, unknownAwaited);
      records.turnEnd((atMs + 1) * ms);
    };
    start(10, first);
    start(20, second);
    for (const [at, task] of [first, second, third].slice(0, stop).entries()) {
      const atMs = 100 * (at + 1);
      if (task === third) start(atMs - 20, third);
      records.resume((atMs - 1) * ms, task);
      records.pauseStart(atMs * ms);
      if (at + 1 === stop) break;
      records.pauseEnd((atMs + 50) * ms);
      records.exit((atMs + 51) * ms, task);
      records.turnEnd((atMs + 51) * ms);
    }
  });
  const trace = replay(testManifest, [main]);
  const index = Array.from(trace.tasks.id).indexOf([first, second, third][stop - 1]);
  const subject = { kind: 'task', index };
  const stops = [1, 2, 3].slice(sinceStop - 1, stop).map(stopAt);
  const findingCalls = ofFinding.map((id) => ({ task: Array.from(trace.tasks.id).indexOf(id), afterNs: stops[0].timeNs }));
  const debugged = { stops, findingCalls };
  const { rows, swimLanes } = await sourceOfTrace(trace).rows({ ...defaultRowOptions, axis: 'auto', subject, debugged });
  return {
    picture: swimLanes.picture,
    lanes: rows
      .slice(1)
      .map(({ label }) => label)
      .filter((label) => label.startsWith('f')),
    steps: swimLanes.picture.steps.filter(({ name }) => name.startsWith('f')).map(({ number, name }) => `${number} ${name}`),
  };
}

it('after Continue, a call that has ended keeps its lane, and new lanes and steps only follow the others', async () => {
  const pictures = await Promise.all([1, 2, 3].map((stop) => pictureAt(stop)));
  expect(pictures.map(({ lanes }) => lanes.join())).toEqual(['f #1,f #2', 'f #1,f #2', 'f #1,f #2,f #3']);
  const last = pictures[2].steps;
  expect(last.map((step) => step.slice(-2))).toEqual(['#1', '#2', '#1', '#2', '#3', '#3']);
  expect(pictures.map(({ steps }) => steps)).toEqual([last.slice(0, 3), last.slice(0, 4), last]);
});

it('the columns of the steps stay in place, and each shows its statement', async () => {
  const [earlier, later] = await Promise.all([pictureAt(2), pictureAt(3)]);
  const columns = ({ picture }) => picture.steps.slice(0, 4).map(({ fromX }) => fromX);
  expect(columns(later)).toEqual(columns(earlier));
  expect(later.picture.width).toBe(earlier.picture.width);
  expect(later.picture.steps.map(stepLabel)).toEqual(['await', 'await', 'count = 1', 'count = 2', 'await', 'count = 3']);
});

it('clearing removes the lanes of ended calls, but the call of a finding is drawn, below the lanes that were there', async () => {
  expect((await pictureAt(2, { sinceStop: 2 })).lanes).toEqual(['f #2']);
  const { lanes, steps } = await pictureAt(3, { sinceStop: 2, ofFinding: [first] });
  expect(lanes).toEqual(['f #2', 'f #1', 'f #3']);
  expect(steps.filter((step) => step.endsWith('#1'))).toHaveLength(2);
});

it('beyond 100 lanes the oldest ones go, a note says so, and the axis stays', async () => {
  const count = 102;
  const main = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
    for (let stop = 1; stop <= count; stop++) {
      records.enter((100 * stop - 1) * ms, 1);
      records.pauseStart(100 * stop * ms);
      if (stop === count) break;
      records.pauseEnd((100 * stop + 50) * ms);
      records.exit((100 * stop + 51) * ms, stop + 1);
      records.turnEnd((100 * stop + 51) * ms);
    }
  });
  const trace = replay(testManifest, [main]);
  const debugged = { stops: Array.from({ length: count }, (_, at) => stopAt(at + 1)), findingCalls: [] };
  const subject = { kind: 'task', index: trace.tasks.count - 1 };
  const { rows, swimLanes } = await sourceOfTrace(trace).rows({ ...defaultRowOptions, axis: 'auto', subject, debugged });
  const calls = rows.map(({ label }) => label).filter((label) => label.startsWith('f'));
  expect([calls[0], calls.at(-1), rows.at(-1).note]).toEqual(['f #3', 'f #102', expect.stringMatching(/^Only 100 of 10\d calls/)]);
  expect(swimLanes.picture).toBeDefined();
});

/** The numbers of the steps at a stop in a loop, which has awaited so often. */
async function numbersInLoop(awaits: number) {
  const main = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
    records.enter(ms, 1);
    for (let round = 1; round <= awaits; round++) {
      records.suspend((2 * round + 0.5) * ms, first, 2, unknownAwaited);
      records.turnEnd((2 * round + 0.5) * ms);
      records.resume((2 * round + 1) * ms, first);
    }
    records.pauseStart((2 * awaits + 2) * ms);
  });
  const trace = replay(testManifest, [main]);
  const subject = { kind: 'task', index: Array.from(trace.tasks.id).indexOf(first) };
  const { swimLanes } = await sourceOfTrace(trace).rows({ ...defaultRowOptions, axis: 'auto', subject });
  return swimLanes.picture.steps.map(({ number }) => number);
}

it('of a long loop, only the last steps are read, and their numbers hold still from one stop to the next', async () => {
  const [earlier, later] = await Promise.all([numbersInLoop(45_000), numbersInLoop(45_001)]);
  expect(earlier).toHaveLength(200);
  expect(earlier.at(-1)).toBe(25_001);
  expect(later).toEqual(earlier.map((number) => number + 1));
});
