// Snapshots of a growing trace: their indexes, and that taking them does not change the result.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { threadOfEvent } from '../../../src/model/trace/threadEvents.ts';
import { codeOf, transports } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { checkStableIndexes } from '../../support/checkStableIndexes.ts';
import { LiveRun } from '../../support/liveRun.ts';
import { withoutStops } from '../../support/randomRecords.ts';
import { framesOf, headers, randomRun } from '../../support/randomRuns.ts';
import { recordedBytes, segmentOf, testManifest } from '../../support/recordStream.ts';
import { byEffort } from '../../support/thorough.ts';
import { traceToText } from '../../support/traceToText.ts';

const broadcastChannel = codeOf(transports, 'broadcastChannel');

it('the messages of a broadcast keep their indexes when another receiver appears', () => {
  const sender = segmentOf({ threadId: 0 }, (records) => {
    records.endpoint(broadcastChannel, '10 news');
    records.send(1000, 1, 5, []);
  });
  const reader = (threadId: number) =>
    segmentOf({ threadId }, (records) => {
      records.endpoint(broadcastChannel, '10 news');
      records.receive(2000 + threadId, 1, 0, []);
    });
  const run = new LiveRun(testManifest);
  [sender, reader(2), reader(3)].forEach(({ frames }, thread) => {
    run.push(thread, [...frames]);
  });
  const before = run.copy();
  run.push(3, [...reader(1).frames]);
  const after = run.copy();
  expect([before.messages.count, after.messages.count]).toEqual([2, 3]);
  expect([0, 1, 2].map((message) => after.threads[threadOfEvent(after, after.messages.receive[message])].threadId)).toEqual([2, 3, 1]);
});

it('a segment that does not start with the header of a thread adds no rows', () => {
  const header = recordedBytes({}, () => undefined);
  const task = recordedBytes({}, (records) => records.enter(5, 0)).subarray(header.length);
  const trace = replay(testManifest, [{ frames: [{ payload: task }, { payload: header }], cutBytes: 0 }]);
  expect([trace.threads.length, trace.tasks.count, trace.events.count]).toEqual([0, 0, 0]);
  expect(trace.header.gaps.join()).toContain('not a thread header');
});

it('property: every item keeps its index, and the last snapshot equals the trace of the file @variant', async () => {
  await fc.assert(
    fc.property(randomRun, fc.constantFrom('full', 'watch'), fc.boolean(), ({ threads: all, sizes, turns }, level, hasStops) => {
      const threads = hasStops ? all : all.map(withoutStops);
      // Items are recognized by their times, which a standstill can change.
      const check: typeof checkStableIndexes = (a, b) => (a.header.standstills || b.header.standstills ? [] : checkStableIndexes(a, b));
      const manifest = { ...testManifest, level };
      const segments = threads.map((random, thread) => ({ frames: framesOf(headers[thread], random, sizes), cutBytes: 0 }));
      const rest = segments.map(({ frames }) => [...frames]);
      const run = new LiveRun(manifest);
      let before = run.copy();
      for (const turn of turns) {
        run.push(turn, rest[turn].splice(0, 1));
        const after = run.copy();
        expect(check(before, after)).toEqual([]);
        before = after;
      }
      for (const [thread, frames] of rest.entries()) run.push(thread, frames);
      const last = run.copy('ended');
      expect(check(before, last)).toEqual([]);
      expect(traceToText(last)).toBe(traceToText(replay(manifest, segments)));
    }),
    { numRuns: byEffort(60, 200) },
  );
});
