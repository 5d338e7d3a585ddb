// Small traces that exceed a limit of the replay.

import { expect, it } from 'vitest';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { traceBytes } from '../../support/fuzz/traceBytes.ts';
import { file, thread, times } from './rawThreads.ts';

it('the replay of a thread ends at a call that no stack has room for', () => {
  const { threads, manifest } = readRun(
    traceBytes([
      thread(
        {},
        [file],
        times(100_000, () => [['enter', 1, 1]]),
      ),
    ]),
  );
  const { tasks, header } = replay(manifest, threads);
  expect(tasks.count).toBeLessThanOrEqual(65_536);
  expect(header.gaps.join()).toContain('expected at most 65535 nested calls');
});

it('the replay of a run ends after more pauses than a debugger can cause', () => {
  const { threads, manifest } = readRun(
    traceBytes(
      [1, 2].map((pid) =>
        thread(
          { pid },
          times(60_000, () => [['pauseStart', 1]]),
        ),
      ),
    ),
  );
  expect(replay(manifest, threads).header.gaps.join()).toContain('expected at most 100000 pauses');
});

it('activities share a lane when a trace has too many names', () => {
  const activities = times(51_000, (id) => [['activityStart', 1, id, codeOf(spanKinds, 'request'), `${id}`]]);
  const { threads, manifest } = readRun(traceBytes([thread({}, activities)]));
  const { lanes, spans } = replay(manifest, threads);
  expect([spans.count, lanes[spans.lane[0]].name, lanes[spans.lane[50_999]].name]).toEqual([51_000, '0', '…']);
});
