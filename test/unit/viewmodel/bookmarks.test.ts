// Bookmarks find the same items and rows in a replay of the run that numbers them differently.

import { expect, it } from 'vitest';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { rowKey } from '../../../src/layout/rows/rowKey.ts';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { replay } from '../../../src/replay/replay.ts';
import { RunReplay } from '../../../src/replay/runReplay.ts';
import { bookmarkOf, bookmarkRows, findBookmark, findRows } from '../../../src/viewmodel/bookmarks.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';

const { manifest, threads } = readRecordedRun('test/fixtures/sample.ctrace');
const atOnce = replay(manifest, threads);
const stepwise = new RunReplay(manifest, threads);
for (const fraction of [0.01, 0.3, 0.6]) stepwise.replayTo(fraction);
const inSteps = stepwise.finish();
const sources = [atOnce, inSteps].map((trace) => sourceOfTrace(trace));

it.each(['task', 'slice', 'wait', 'event', 'message', 'span', 'lane'] as const)('a bookmark finds the same %s', async (kind) => {
  const count = kind === 'lane' ? atOnce.lanes.length : atOnce[`${kind}s`].count;
  for (let index = 0; index < count; index += Math.ceil(count / 50)) {
    const found = findBookmark(inSteps, bookmarkOf(atOnce, { kind, index }))!;
    expect((await sources[1].detail(found)).title).toBe((await sources[0].detail({ kind, index })).title);
    expect(findBookmark(atOnce, bookmarkOf(inSteps, found))).toEqual({ kind, index });
  }
  expect(findBookmark(inSteps, { kind, startNs: 0, signature: 'unknown', ordinal: 0 })).toBeNull();
});

it('a bookmark of rows keeps their roles, and omits unknown lanes', () => {
  const reversed = { ...atOnce, lanes: atOnce.lanes.toReversed() };
  const keyIn = ({ lanes }: Trace): number =>
    rowKey(
      'runtime',
      lanes.findIndex(({ name }) => name === 'fetchPage'),
    );
  expect(keyIn(reversed)).not.toBe(keyIn(atOnce));
  const bookmark = bookmarkRows(atOnce, { ...defaultRowOptions, toggled: [keyIn(atOnce), 99_999] });
  expect(findRows(reversed, bookmark).toggled).toEqual([keyIn(reversed)]);
});
