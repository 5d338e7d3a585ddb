// Each link and button of each result page has an effect that the user can see.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { clickEachLink } from '../support/standIn/clickEachLink.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { root } from '../support/standIn/workspace.ts';
import { addStoredSearch } from '../support/vscode/stored.ts';

const passed = { kind: 'noFailure', unconfirmed: 0, error: null };

function open() {
  const files = { 'takeover/takeover.cjs': readFileSync(join(root, 'test/fixtures/takeover.cjs'), 'utf8') };
  const clusters = [{ name: 'takeover', start: ['node takeover.cjs 0', 'node takeover.cjs 1'], cwd: 'takeover' }];
  const w = openWindow({ files, settings: { findings: 'never', clusters } });
  cpSync(join(root, 'test/programs/flakyBank'), w.path('bank'), { recursive: true });
  return w;
}

/** The page shows the outputs below the links if one of them is long. */
function outcomesOf(schedule: string) {
  return ['short', 'long '.repeat(30)].map((line) => ({ output: [line], ending: 'passed', error: null, runs: 1, schedule }));
}

function searchSchedules(name: 'race' | 'fixedRace', changes = {}) {
  return async (w) => {
    const done = w.execute('findFailure', w.uri('bank/bank.test.js'), 8);
    const report = addStoredSearch(w.folder, name);
    (await w.nextProcess()).end({ ...report, outcomes: outcomesOf(report.file), isOutputVarying: false, ...changes });
    await done;
  };
}

function searchFaults(change = (_report) => ({})) {
  return async (w) => {
    const done = w.execute('findFailure', 'cluster');
    await w.answer('Select the cluster', 'takeover');
    await w.answer('Invariants of', []);
    const report = addStoredSearch(w.folder, 'takeover');
    (await w.nextProcess()).end({ ...report, outcomes: outcomesOf(report.file), ...change(report) });
    await done;
  };
}

async function replayFaults(w) {
  const { failure } = addStoredSearch(w.folder, 'takeover');
  const done = w.execute('replaySchedule', w.uri(failure.timelines.failing));
  await w.answer('may come from another machine', 'Run');
  const replay = await w.nextProcess();
  cpSync(failure.file, replay.args[replay.args.indexOf('--out') + 1]);
  cpSync(failure.timelines.failing, replay.args[replay.args.indexOf('--trace') + 1]);
  replay.end({ failureKind: 'invariant', sentences: failure.cluster.sentences, doubts: [] });
  await done;
}

const ofFailure = ['Debug This Failure', 'Replay Schedule'];
const ofOutcomes = ['1. passes', '2. passes'];

it.each([
  ['a failing schedule', searchSchedules('race'), [...ofFailure, 'Write a Regression Test', ...ofOutcomes]],
  ['delays without a failure', searchSchedules('fixedRace', { fitsAllOrders: true }), ['Try All Orders', 'Try 1,000 More', ...ofOutcomes]],
  ['a program that always fails', searchSchedules('fixedRace', { kind: 'alwaysFails', error: 'broken', output: '' }), ['Search Again']],
  ['a single outcome', searchSchedules('fixedRace', { outcomes: outcomesOf(null).slice(0, 1) }), ['1. prints “short”, and passes']],
  ['some orders', searchSchedules('fixedRace', { isComplete: false, state: 'a.search.json' }), ['Continue', 'Try Random Delays']],
  ['failing faults', searchFaults(), [...ofFailure, 'Compare with the Passing Run', '2.33 s', 'takeover.cjs:9', ...ofOutcomes]],
  [
    'faults without an invariant',
    searchFaults(({ tried }) => ({ ...passed, file: null, tried: { ...tried, invariants: [] } })),
    ['Choose an Invariant…', ...ofOutcomes],
  ],
  ['a replayed run', replayFaults, [...ofFailure, 'Compare with the Previous Run', '2.33 s']],
])('each link of the result for %s has an effect', async (_name, search, expected) => {
  const w = open();
  await search(w);
  await clickEachLink(w, expected);
});
