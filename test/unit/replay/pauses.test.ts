// The time in which a debugger holds a thread.

import { expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { selfTimes } from '../../../src/analysis/selfTime.ts';
import { replay } from '../../../src/replay/replay.ts';
import { samplerSegment } from '../../support/counters.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

it('a pause is omitted from running times and the critical path, except for a function that the debugger calls', () => {
  const [stopped, evaluated] = [2, 3];
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
    records.enter(10, 1);
    records.pauseStart(20);
    records.enter(500, 1);
    records.exit(505, evaluated);
    records.pauseEnd(900);
    records.exit(930, stopped);
    records.end(950, 0, 0);
  });
  const trace = replay({ ...testManifest, ended: { atNs: 950, code: 0, signal: null } }, [segment]);
  expect([...selfTimes(trace)]).toEqual([30, 40, 5]);
  expect([...criticalPath(trace)].reduce((sum, { startNs, endNs }) => sum + endNs - startNs, 0)).toBe(75);
});

it('a pause in a live trace lasts until the last sample of the launcher', () => {
  const held = segmentOf({}, (records) => records.pauseStart(20));
  const samples = samplerSegment([{ kind: 'running', pid: 0, osThread: 0, values: [1, 2, 3] }]);
  const { header, spans, slices } = replay(testManifest, [held, samples], { live: true });
  expect([slices.endNs.at(0), spans.startNs.at(0), spans.endNs.at(0), header.durationNs]).toEqual([20, 20, 3e6, 3e6]);
});
