// The walk up the creators of a task: exact for long chains, and reported if it has to stop.

import { expect, it } from 'vitest';
import { descendsFrom } from '../../../src/analysis/ancestors.ts';
import { replay } from '../../../src/replay/replay.ts';
import { isWhole, missingFromAnalysis } from '../../../src/report/missing.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const length = 5000;

/** Each timer starts the next one. */
function chainOfTimers() {
  const segment = segmentOf({}, (records) => {
    records.string('Timeout');
    records.asyncInit(1000, 1, 1, 0);
    for (let id = 1; id < length; id++) {
      records.asyncBefore(1000 + id, id);
      records.asyncInit(1000 + id, id + 1, 1, id);
      records.asyncAfter(1000 + id, id);
    }
    records.end(1e6, 0, 0);
  });
  return replay({ ...testManifest, ended: { atNs: 2e6, code: 0, signal: null } }, [segment]);
}

it('finds an ancestor at any distance, and nothing is missing then', () => {
  const trace = chainOfTimers();
  expect([descendsFrom(trace, length, 1), descendsFrom(trace, 1, length)]).toEqual([true, false]);
  expect([missingFromAnalysis(trace, null, []), isWhole(trace)]).toEqual([[], true]);
});

it('says what may be missing when each task of a long chain has started a walk, and still finds near ancestors', () => {
  const trace = chainOfTimers();
  const found = Array.from({ length }, (_, at) => descendsFrom(trace, at + 1, 1));
  expect([found[0], found.at(-1), descendsFrom(trace, length, length - 10)]).toEqual([true, false, true]);
  expect([missingFromAnalysis(trace, null, []), isWhole(trace)]).toEqual([[expect.stringContaining('nested tasks')], false]);
});
