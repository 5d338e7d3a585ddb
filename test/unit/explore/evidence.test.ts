// Which repetitions confirm a failure, and what a search reports when its time is up.

import { expect, it } from 'vitest';
import { describeReplay } from '../../../src/cli/explore/replayText.ts';
import { confirmFailure } from '../../../src/explore/confirmation.ts';
import { findDivergence, hasDiverged } from '../../../src/explore/divergence.ts';
import { Exploration } from '../../../src/explore/exploration.ts';
import { classifyRun, failureToSave } from '../../../src/explore/run.ts';
import { undone } from '../../../src/explore/timeLimit.ts';

const schedule = { seed: 0, threads: [], usesRealServer: true };
const runWith = (output, rest = {}) => classifyRun({ ended: Number(output !== '2 mails'), output, schedule, ...rest }, []);
const passing = runWith('2 mails', { schedule: { ...schedule, seed: 1 } });

/** The replays of the failing run have these results in turn, and a new run with its delays prints `again`. */
function confirm(failing, replays, again = '2 mails') {
  const replay = async ({ seed }) => (seed === 1 ? passing : replays.shift());
  return confirmFailure(runWith(failing), passing, { replay, run: async () => runWith(again) }, () => {});
}

const thrice = (run) => [run, run, run];

it.each([
  ['its output', '3 mails', '0 mails'],
  ['its error', 'Error: 3 !== 2', 'Error: 0 !== 2'],
  ['its line', 'Error: no\n at /app/main.mjs:17:8', 'Error: no\n at /app/main.mjs:18:8'],
])('replays that always differ from a failure in %s do not confirm it', async (_, recorded, replayed) => {
  expect(await confirm(recorded, thrice(runWith(replayed)))).toBeNull();
});

it('a number that differs in each replay does not make another failure', async () => {
  const replays = [2, 3, 4].map((id) => runWith(`Error: order ${id} was sent twice`));
  expect(await confirm('Error: order 1 was sent twice', replays)).not.toBeNull();
});

it('a replay that has diverged neither confirms nor refutes a failure', async () => {
  const diverged = (output) => thrice(runWith(output, { hasLeftSchedule: true }));
  expect(await confirm('3 mails', diverged('3 mails'), '2 mails')).toBeNull();
  expect(await confirm('3 mails', diverged('2 mails'), '3 mails')).toMatchObject({ hasDivergedReplay: true });
});

it('a replay has diverged if the commands of two threads have changed places', () => {
  const inOrder = (...names) => {
    const threads = names.map((name, at) => ({ name, sites: {}, steps: [], turns: { 'db.1#0': { number: at + 1, unanswered: [] } } }));
    return { ended: 0, schedule: { seed: 0, threads } };
  };
  expect([inOrder('a', 'b'), inOrder('b', 'a')].map((replay) => hasDiverged(inOrder('a', 'b'), replay))).toEqual([false, true]);
});

it('the bytes from a database are not named as a reason for a divergence', () => {
  const site = { api: 'connect', call: null, userCode: null, isIndirect: false, isBackground: false };
  const threadWith = (...steps) => ({ threads: [{ name: 'main', sites: { db: site }, steps }] });
  const answer = (checksum) => ({ id: 'db.1#0', kind: 'data', data: [5, checksum], answers: [1, 0] });
  const recording = threadWith(answer(1), { id: 'db.1#1', kind: 'close' });
  expect(findDivergence(recording, threadWith(answer(2)))).toMatchObject({ step: 2, otherData: null });
});

const thrownAt = (line) => runWith(`Error: check failed\n    at check (file:///app/main.mjs:${line}:8)\n    at node:internal/main:1:2`);

it.each([
  ['nothing differs', runWith('3 mails'), runWith('3 mails'), /^The same failure.*not exact: it has the real date/s],
  ['its class differs', runWith('Error: a'), runWith('TypeError: a'), /^Another failure/],
  ['its output differs', runWith('3 mails'), runWith('0 mails'), /^A similar failure.*output is different/s],
  ['its line differs', thrownAt(17), thrownAt(18), /^A similar failure.*another line/s],
  ['it has diverged', runWith('3 mails'), runWith('3 mails', { hasLeftSchedule: true }), /^A similar failure.*left the recorded order/s],
])('a replay calls a failure the same only if that is known: %s', (_, recorded, replayed, expected) => {
  const file = { ...schedule, failure: failureToSave(recorded) };
  expect(describeReplay(file, replayed, [{ address: 'db' }])).toMatch(expected);
});

it('a replay with a real server does not call a failure the same whose details vary', () => {
  const file = { ...schedule, failure: { ...failureToSave(runWith('3 mails')), details: undefined } };
  expect(describeReplay(file, runWith('0 mails'), [{ address: 'db' }])).toMatch(/^A similar failure.*not compared/s);
});

/** `stat` fails the run if a timer overtakes it. The time is up after `maxRuns` runs of any kind. */
async function exploreFor(maxRuns) {
  let runs = 0;
  const run = async (delays = {}) => {
    runs++;
    const call = { file: 'app.mjs', line: 1, column: 1 };
    const site = { api: 'stat', call, userCode: call, isIndirect: false, isBackground: false };
    const steps = [
      { id: 'stat.1#0', lineage: 'stat', kind: 'completion', atMs: 1 + (delays['stat.1#0'] ?? 0) },
      { id: 'timer.1#0', lineage: 'timer', kind: 'timer', atMs: 101 },
    ].sort((a, b) => a.atMs - b.atMs);
    const thread = { name: 'main', epochMs: 0, sites: { stat: site, timer: site }, steps, delays };
    return { ended: Number(steps[0].kind === 'timer'), output: '', schedule: { ...schedule, threads: [thread] } };
  };
  const exploration = new Exploration(
    { run: ({ delays }) => run(delays.main), replay: ({ threads }) => run(threads[0].delays) },
    { seed: 0, maxRuns: null, jobs: () => 1, isTimeUp: () => runs >= maxRuns, startShrinking: () => () => false, onProgress() {} },
  );
  await exploration.explore();
  return { runs, hasFailure: exploration.failure !== undefined, doubts: exploration.doubts };
}

it.each([
  [2, 'repeating'],
  [3, 'explaining'],
  [7, 'confirming'],
])('a search whose time is up after %i runs starts no further one, and reports its failure without %s it', async (runs, left) => {
  expect(await exploreFor(runs)).toEqual({ runs, hasFailure: true, doubts: [undone[left], expect.anything()] });
});

it('the report of a failure with a real server says that its replay is not exact', async () => {
  expect((await exploreFor(100)).doubts).toMatchObject([{ english: expect.stringContaining('A replay is not exact') }]);
});
