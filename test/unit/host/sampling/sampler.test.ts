// The sampler of a flight recorder, whose processes are idle most of the time.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Pace } from '../../../../src/host/launch/pace.ts';
import { listSegments } from '../../../../src/host/runFolder/runFolder.ts';
import { startSampling } from '../../../../src/host/sampling/sampler.ts';
import { toRecordedShare } from '../../../../src/host/sampling/timeShares.ts';
import { makeTemporaryFolder } from '../recordedFolder.ts';
import { countersOf, SimulatedProc, valueAt } from './samplerRuns.ts';

it('reports an idle process as idle, and does not spread its next work over that time', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'hrtime'] });
  onTestFinished(() => void vi.useRealTimers());
  const proc = new SimulatedProc(makeTemporaryFolder());
  const folder = join(proc.folder, '../run');
  mkdirSync(folder);
  writeFileSync(join(folder, '7-1-0.segment'), '');
  proc.memory(7, 100);
  proc.thread(7, 7, 'main', 0, 0);
  const pace = new Pace();
  const report = vi.spyOn(pace, 'report');
  const sampler = startSampling(
    { folder, runId: 'a run', origin: process.hrtime.bigint(), cpus: 1, maxFileBytes: 1e6, proc: proc.folder },
    pace,
  );
  vi.advanceTimersByTime(4000);
  expect(report).toHaveBeenLastCalledWith(false);
  proc.thread(7, 7, 'main', 100e6, 0);
  vi.advanceTimersToNextTimer();
  expect(report).toHaveBeenLastCalledWith(true);
  sampler.stop();
  const main = countersOf(listSegments(folder).at(-1)!.path).find(({ name }) => name === 'main')!;
  expect([3.7e9, 4e9].map((atNs) => valueAt(main, atNs))).toEqual([0, toRecordedShare(0.5)]);
});
