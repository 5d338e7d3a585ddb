// Properties of replay on random and damaged records.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { replay } from '../../../src/replay/replay.ts';
import { randomRecords, writeRandomRecords } from '../../support/randomRecords.ts';
import { recordedBytes, segmentOf, testManifest } from '../../support/recordStream.ts';
import { byEffort } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

describe('replay', () => {
  it.each(['full', 'watch'] as const)('property: creates a valid trace from any records of the %s level', async (level) => {
    await fc.assert(
      fc.property(randomRecords, (random) => {
        const trace = replay({ ...testManifest, level }, [segmentOf({}, (records) => writeRandomRecords(records, random))]);
        expect(checkTrace(trace)).toEqual([]);
      }),
      { numRuns: byEffort(100, 300) },
    );
  });

  it('property: creates a valid trace from a truncated stream', async () => {
    await fc.assert(
      fc.property(randomRecords, fc.nat(), (random, place) => {
        const bytes = recordedBytes({}, (records) => writeRandomRecords(records, random));
        const trace = replay(testManifest, [{ frames: [{ payload: bytes.subarray(0, place % bytes.length) }], cutBytes: 0 }]);
        expect(checkTrace(trace)).toEqual([]);
      }),
    );
  });

  it('property: does not throw when a byte of the stream is changed', async () => {
    await fc.assert(
      fc.property(randomRecords, fc.nat(), fc.nat(255), (random, place, value) => {
        const bytes = recordedBytes({}, (records) => writeRandomRecords(records, random));
        bytes[place % bytes.length] = value;
        expect(() => replay(testManifest, [{ frames: [{ payload: bytes }], cutBytes: 0 }])).not.toThrow();
      }),
    );
  });
});
