// The running time of a band with many slices.

import { expect, it } from 'vitest';
import { sumTracks } from '../../../../src/layout/threads/sumTracks.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import { weightUntil } from '../../../../src/layout/tracks/track.ts';
import { syntheticTrace } from '../../../support/syntheticTrace.ts';

it('shows in each pixel how long the threads of a large band ran, also after its members have changed', () => {
  const index = new TraceIndex(syntheticTrace({ events: 250_000, threads: 16 }));
  const stepNs = 2 ** Math.floor(Math.log2(index.trace.header.durationNs / 50));
  for (const length of [16, 14]) {
    const tracks = Array.from({ length }, (_, thread) => index.trackOfThread(thread));
    const ranUntil = (atNs: number): number => tracks.reduce((sum, track) => sum + weightUntil(track, atNs), 0);
    const ratios: number[] = [];
    sumTracks(index, tracks, { fromNs: 10.5 * stepNs, toNs: 29.5 * stepNs, stepNs }).visitStrips((fromNs, toNs, ranNs) =>
      ratios.push(ranNs / (ranUntil(toNs) - ranUntil(fromNs))),
    );
    expect(ratios).toEqual(Array.from({ length: 20 }, () => expect.closeTo(1, 1)));
  }
});
