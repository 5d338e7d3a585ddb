// A trace that is replayed in steps has the slices of its threads in turns, which must not change what analyses find.

import { expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { replay } from '../../../src/replay/replay.ts';
import { RunReplay } from '../../../src/replay/runReplay.ts';
import { denseKinds } from '../../support/dense/denseKinds.ts';
import { denseTrace } from '../../support/dense/denseTrace.ts';

const stepsOf = (trace: Trace) => Array.from(criticalPath(trace), ({ name, thread, startNs, endNs }) => [name, thread, startNs, endNs]);

it('the critical path follows a block across the slices of other threads', () => {
  const { manifest, threads } = readRun(denseTrace({ ...denseKinds.exit.calls!, threads: 3 }, 3000));
  const inTurns = new RunReplay(manifest, threads);
  for (const part of [0.3, 0.6]) inTurns.replayTo(part);
  const expected = stepsOf(replay(manifest, threads));
  expect(expected.length).toBeGreaterThan(100);
  expect(stepsOf(inTurns.finish())).toEqual(expected);
});
