// The reads and writes that the steps show.

import { expect, it } from 'vitest';
import { sharedAccessesOf } from '../../../src/analysis/steps/sharedAccesses.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

function accessesOfPairs(threads: number, pairsPerThread: number) {
  const { code, fields } = observationTypes.secondAccess;
  const pair = fields.encode({ access: 'update', firstSource: 1, firstNs: 2e6, otherSource: 1, otherNs: 5e6 });
  const segments = Array.from({ length: threads }, (_, threadId) =>
    segmentOf({ threadId }, (records) => {
      records.sourceFile('/app/app.ts', [site('access', 'balance', 3)]);
      for (let at = 0; at < pairsPerThread; at++) records.observation(9e6, code, 1, pair);
      records.end(20e6, 0, 0);
    }),
  );
  return sharedAccessesOf(replay(testManifest, segments)).map(({ kind, text }) => `${kind} ${text}`);
}

it('a recorded pair gives its read, the write of the other call, and its own write', () => {
  expect(accessesOfPairs(1, 1)).toEqual(['read balance', 'write balance', 'write balance']);
});

it('a run with more than 200,000 pairs shows none @variant', () => {
  expect(accessesOfPairs(4, 50_001)).toHaveLength(0);
});
