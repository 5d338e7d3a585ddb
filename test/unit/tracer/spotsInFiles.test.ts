// A segment file with many spots grows larger, because the next one would repeat them.

import { expect, it } from 'vitest';
import { defaultLimits } from '../../../src/model/contract/launch.ts';
import { RecordingPolicy } from '../../../src/tracer/recording/recordingPolicy.ts';

it.each([
  [0, null, true],
  [50_000, null, false],
  [50_000, 100e6, true],
])('with %d spots and the size limit %s, a file of 10 MB is full: %s', (spots, bytes, isFull) => {
  const policy = new RecordingPolicy('unused', { ...defaultLimits, bytes });
  policy.countSpots(spots);
  expect(policy.shouldRotate(0, 0, 10e6)).toBe(isFull);
});
