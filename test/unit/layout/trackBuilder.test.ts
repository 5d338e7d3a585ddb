// TrackBuilder, compared with a track that is built in one step.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Intervals } from '../../../src/layout/tracks/track.ts';
import { TrackBuilder } from '../../../src/layout/tracks/trackBuilder.ts';
import { buildTrack } from '../../support/buildTrack.ts';

const steps = fc.array(
  fc.record({ cut: fc.integer({ min: 0, max: 600 }), added: fc.array(fc.tuple(fc.nat(3), fc.nat(9)), { maxLength: 90 }) }),
  { maxLength: 8 },
);

it('property: TrackBuilder equals a track built in one step, after any sequence of changes', async () => {
  await fc.assert(
    fc.property(steps, (sequence) => {
      const start: number[] = [];
      const end: number[] = [];
      const column = (values: readonly number[]) => ({ at: (item: number) => values[item] });
      const intervals: Intervals = { start: column(start), end: column(end), weightFrom: column(start), openEnd: 1e9 };
      const track = new TrackBuilder();
      let kept: number[] = [];
      for (const { cut, added } of sequence) {
        const count = Math.max(0, track.count - cut);
        if (count < track.count) kept = kept.slice(0, kept.indexOf(track.itemAt(count)));
        track.truncate(intervals, count);
        let time = kept.length === 0 ? 0 : start[kept.at(-1)!];
        for (const [passed, length] of added) {
          time += passed;
          const item = start.push(time) - 1;
          end.push(time + length);
          kept.push(item);
          track.push(intervals, item);
        }
        expect(track.build(intervals)).toEqual(buildTrack(intervals, Uint32Array.from(kept)));
      }
    }),
    { numRuns: 200 },
  );
});

it.each([64, 512])('TrackBuilder adds a level after %i items', (count) => {
  const intervals: Intervals = {
    start: { at: (item) => item },
    end: { at: (item) => item + 1 },
    weightFrom: { at: (item) => item },
    openEnd: 1e9,
  };
  const track = new TrackBuilder();
  for (let item = 0; item < count; item++) track.push(intervals, item);
  track.build(intervals);
  track.push(intervals, count);
  expect(track.build(intervals)).toEqual(
    buildTrack(
      intervals,
      Uint32Array.from({ length: count + 1 }, (_, item) => item),
    ),
  );
});
