// Which calls share a swim-lane, when a run is small, and which time is folded.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { gatherWakeUps } from '../../../src/layout/calls/gatherWakeUps.ts';
import { foldTime, unfoldTime, withMargins } from '../../../src/layout/folds.ts';
import { layoutChosenRows } from '../../../src/layout/rows/ownRows.ts';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { replay } from '../../../src/replay/replay.ts';
import { wholeScope } from '../../../src/viewmodel/statistics/scope.ts';
import { rowsOfSmallRun, swimLaneRows } from '../../../src/viewmodel/swimLanes/swimLaneRows.ts';
import { testManifest } from '../../support/recordStream.ts';
import { segmentsFromText, traceFromText } from '../../support/traceFromText.ts';

const ended = { atNs: 0, code: 0, signal: null };
const indexOf = (tokens) => new TraceIndex(traceFromText(`A: ${tokens}`, ended));
const lanesOf = (tokens) => rowsOfSmallRun(indexOf(tokens)).rows.filter(({ kind }) => kind === 'item');

it('calls that follow each other share a lane below their caller', () => {
  expect(lanesOf('enter(f) enter(g) exit(g) enter(g) exit(g) exit(f) exit')).toMatchObject([
    { label: 'f', level: 1 },
    { label: 'g', level: 2, calls: { tasks: { length: 2 } } },
  ]);
});

it('calls that overlap have a lane each, next to each other', () => {
  expect(lanesOf('enter(f) await(f) enter(g) exit(g) enter(f) await(f) exit').map(({ label }) => label)).toEqual(['f #1', 'f #2', 'g']);
});

it('a thread with only top-level code keeps that lane', () => {
  expect(lanesOf('a exit').map(({ label }) => label)).toEqual(['top-level code']);
});

function wakeUpsOf(tokens) {
  const index = indexOf(tokens);
  const { own } = layoutChosenRows(index, rowsOfSmallRun(index), defaultRowOptions);
  const { fromRow, toRow } = gatherWakeUps(index.trace, own, { originNs: 0, fromNs: 0, toNs: 1e9 });
  return [...fromRow, ...toRow];
}

it('a call that settles the promise of another one wakes it, and a call that returns does not', () => {
  expect(wakeUpsOf('enter(f) promise(p) await(f,p) enter(g) settle(p) exit(g) resume(f) exit(f) exit')).toEqual([2, 1]);
  expect(wakeUpsOf('enter(f) enter(g) await(g) await(f,g) resume(g) exit(g) settle(g) resume(f) exit(f) exit')).toEqual([]);
});

it('a call is woken also if the program ends before it runs again', () => {
  expect(wakeUpsOf('enter(f) promise(p) await(f,p) enter(g) settle(p) a')).toEqual([2, 1]);
});

it('a few lanes stand further apart if the view has room', () => {
  const index = indexOf(`${'enter(f) await(f) '.repeat(7)} exit`);
  const heightIn = (viewHeight) => layoutChosenRows(index, rowsOfSmallRun(index), { ...defaultRowOptions, viewHeight }).rows[1].height;
  expect(['low', 'normal'].map(heightIn)).toEqual([30, 44]);
});

it('a run with more than 32 lanes is not small', () => {
  expect(lanesOf(`${'enter(f) await(f) '.repeat(32)} exit`)).toHaveLength(32);
  expect(rowsOfSmallRun(indexOf(`${'enter(f) await(f) '.repeat(33)} exit`))).toBeNull();
});

it('the swim-lanes of a large run say that they are cut', () => {
  const index = indexOf(`${'enter(f) exit(f) '.repeat(600)} exit`);
  expect(swimLaneRows(index, wholeScope(index.trace)).rows[0].note).toContain('Only the first 500');
});

const sleep = (ms) =>
  `enter(f) promise(p) init(t,Timeout) await(f,p) ${' '.repeat(ms * 1000)} before(t) settle(p) after(t) resume(f) exit(f)`;

it('a long wait is folded, also while the program runs, but not a short one', () => {
  const foldsOf = (index) => rowsOfSmallRun(index).swimLanes.folds.map(({ kind }) => kind);
  expect(foldsOf(indexOf(`${sleep(3000)} exit`))).toEqual(['waiting']);
  expect(foldsOf(indexOf(`${sleep(300)} exit`))).toEqual([]);
  const live = replay(testManifest, segmentsFromText(`A: ${sleep(3000)}`), { live: true });
  expect(foldsOf(new TraceIndex(live))).toEqual(['waiting']);
});

it('the start of a thread is folded', () => {
  const trace = traceFromText(`A: enter(f) spawn(B) exit(f) exit\nB: ${' '.repeat(5000)} enter(g) exit(g) exit`, ended);
  expect(rowsOfSmallRun(new TraceIndex(trace)).swimLanes.folds).toMatchObject([{ kind: 'starting' }]);
});

it('folding a time can be undone', async () => {
  const folds = [10, 200].map((fromNs) => ({ kind: 'waiting', fromNs, toNs: fromNs + 100, shownNs: 4 }));
  expect([5, 60, 150, 400].map((ns) => foldTime(folds, ns))).toEqual([5, 12, 54, 208]);
  await fc.assert(fc.property(fc.nat(500), (ns) => Math.abs(unfoldTime(folds, foldTime(folds, ns)) - ns) < 1e-6));
});

it('the margins of a run shrink with its folds', () => {
  const folds = withMargins([{ kind: 'waiting', fromNs: 90e6, toNs: 100e9, shownNs: 10e6 }], 100e9);
  expect(foldTime(folds, 101e9) - foldTime(folds, -1e9)).toBeCloseTo(102e6);
});
