// Findings and the story of a live trace: computed in steps, while the trace grows and views get their tiles.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { defaultRowOptions } from '../../../../src/layout/rows.ts';
import type { Frame } from '../../../../src/model/stored/segment.ts';
import { LiveTrace } from '../../../../src/viewmodel/live/liveTrace.ts';
import { longRun } from '../../../support/generatedRuns.ts';
import { framesOf, headers, randomRun } from '../../../support/randomRuns.ts';
import { testManifest } from '../../../support/recordStream.ts';
import { byEffort } from '../../../support/thorough.ts';

/** A live trace whose analyses continue only in `step`. */
function createStepped() {
  const paused: (() => void)[] = [];
  const live = new LiveTrace(testManifest, { nowMs: () => 0, later: () => undefined, pause: () => new Promise((go) => paused.push(go)) });
  const settle = (): Promise<void> => new Promise((resume) => setImmediate(resume));
  /** Takes up to `count` steps, and returns how many there were. */
  async function step(count: number): Promise<number> {
    let taken = 0;
    for (await settle(); taken < count && paused.length > 0; await settle(), taken++) paused.shift()!();
    return taken;
  }
  return { live, step };
}

it('a view gets new slices and the details of its selection while an analysis is under way', async () => {
  const { live, step } = createStepped();
  const { frames } = longRun(2).threads[0];
  const view = live.open();
  live.push('one', frames.slice(0, 1));
  const answered: string[] = [];
  void view.runStory().then(() => answered.push('story'));
  expect(await step(5)).toBe(5);

  live.push('one', frames.slice(1));
  await view.advance();
  const { rows } = await view.rows(defaultRowOptions);
  const tile = await view.tile({ fromNs: 19_000, toNs: 19_100, firstRow: 0, endRow: rows.length, nsPerPixel: 1 });
  const { title } = await view.detail({ kind: 'slice', index: tile.slices.slice.at(-1)! });
  expect([title, answered]).toEqual([expect.stringMatching(/^f\b/), []]);

  await step(Infinity);
  expect(answered).toEqual(['story']);
});

type Frames = readonly Pick<Frame, 'payload'>[];

/** The story of the frames `before`, if those `meanwhile` are replayed after the first step of its analysis. Both are by thread. */
async function storyOf(before: readonly Frames[], meanwhile: readonly Frames[]) {
  const { live, step } = createStepped();
  const view = live.open();
  for (const [thread, frames] of before.entries()) live.push(String(thread), frames);
  const story = view.runStory();
  await step(1);
  for (const [thread, frames] of meanwhile.entries()) live.push(String(thread), frames);
  await view.advance();
  await view.overview();
  await step(Infinity);
  return story;
}

it('property: records that arrive during an analysis do not change its result @variant', async () => {
  await fc.assert(
    fc.property(randomRun, async ({ threads, sizes, turns }) => {
      const rest = threads.map((random, thread) => framesOf(headers[thread], random, sizes));
      const before = rest.map((frames, thread) => frames.splice(0, turns.filter((turn) => turn === thread).length >> 2));
      expect(await storyOf(before, rest)).toEqual(await storyOf(before, []));
    }),
    { numRuns: byEffort(20, 1000) },
  );
});
