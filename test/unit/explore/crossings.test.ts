// Which duration of a delay is tried next, and how the steps of a connection are named.

import { expect, it } from 'vitest';
import { predictDuration } from '../../../src/explore/crossings.ts';
import { explainFailure } from '../../../src/explore/explainFailure.ts';
import { translateText } from '../../../src/text/translate.ts';

const place = (line) => ({ file: 'a.js', line, column: 1 });
const site = (api, line) => [api, { api, call: place(line + 1), userCode: place(line + 1), isIndirect: false, isBackground: false }];
const sites = Object.fromEntries(['stat', 'loop', 'rm', 'listen'].map(site));
const step = (id, kind, atMs, cause?) => ({ id, lineage: id, kind, atMs, cause });
const threadOf = (steps, delays = {}) => ({ name: 'a-1', epochMs: 0, sites, delays, steps: steps.toSorted((a, b) => a.atMs - b.atMs) });
const withStat = (others, ms) => threadOf([...others, step('stat.1#0', 'effect', ms)], { 'stat.1#0': ms });

it.each([
  [0.05, true],
  [3, false],
])('a loop with a turn every %s ms is the cause without a search for the turn: %s', (everyMs, isKnown) => {
  const turns = Array.from({ length: 20 }, (_, at) => step(`loop.${at + 1}#0`, 'timer', (at + 1) * everyMs));
  const [lowMs, highMs] = [16.5 * everyMs, 20.2 * everyMs];
  expect(predictDuration(withStat(turns, lowMs), lowMs, withStat(turns, highMs), highMs) === 'known').toBe(isKnown);
});

it('a step that only one outcome has is not a further crossing', () => {
  const common = [step('rm.1#0', 'effect', 10), step('rm.2#0', 'effect', 11.01, 'rm.1#0')];
  const low = withStat([...common, step('rm.3#0', 'effect', 11, 'rm.1#0')], 9.98);
  expect(predictDuration(low, 9.98, withStat(common, 10.02), 10.02)).toBe('known');
});

it('a connection whose client has no line is named after its server, and its delay is not that of listen', () => {
  const runWith = (ms, failure) => {
    const steps = [step('loop.1#0', 'timer', 5), step('listen.1#0', 'connection', ms), step('listen.2#0', 'data', ms + 1)];
    const thread = { ...threadOf(steps, { 'listen.1#0': ms }), origins: { 'listen.2': { client: null } } };
    return { schedule: { seed: 0, threads: [thread] }, failure };
  };
  const runs = [runWith(4.5, { error: 'late' }), runWith(3.5, null)];
  const { order, delays } = explainFailure(...runs, runs);
  expect([order[1], ...delays].map(({ text }) => translateText(text))).toEqual([
    'the server receives data on connection 2 to listen (a.js:4)',
    'A connection to listen (a.js:4) arrives 4.50 ms later.',
  ]);
});
