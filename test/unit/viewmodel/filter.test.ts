// The filter of the timeline: which times its matches highlight, and which rows it hides.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { Highlights } from '../../../src/layout/tiles/highlights.ts';
import { sampleTrace } from '../../support/sampleTrace.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';

const trace = sampleTrace();
const source = sourceOfTrace(trace);

it('property: highlights cover all intervals, nothing further than a pixel from one, and are at most one per pixel', async () => {
  const intervals = fc.array(fc.tuple(fc.nat(300), fc.nat(30)), { maxLength: 40 });
  await fc.assert(
    fc.property(intervals, fc.integer({ min: 1, max: 20 }), (given, stepNs) => {
      const highlights = new Highlights(Infinity);
      for (const [start, length] of given) highlights.add(0, start, start + length);
      const { from, to } = highlights.gather({ originNs: 100, fromNs: 100, toNs: 200, stepNs, firstRow: 0, endRow: 1 });
      const isRight = (offset: number): boolean => {
        const distance = Math.min(...given.map(([start, length]) => Math.max(start - 100 - offset, 100 + offset - start - length)));
        return from.some((start, at) => start <= offset && offset <= to[at]) ? distance <= stepNs : distance > 0;
      };
      return from.length <= 100 / stepNs + 1 && [...Array(101).keys()].every(isRight);
    }),
  );
});

it.each(['fetchPage > 20 ms', 'crawler.ts:32', 'kind:slice > 1 ms', 'kind:span 503'])(
  'highlights each match of %s on its row',
  async (filter) => {
    const { rows } = await source.rows({ ...defaultRowOptions, filter, hideUnmatched: true });
    const tile = await source.tile({ fromNs: 0, toNs: trace.header.durationNs, firstRow: 0, endRow: rows.length, nsPerPixel: 1e6 });
    const { from, to, row } = tile.matches!;
    const matches = (await source.search(filter, 1000)).matches.filter(({ selection }) => selection.kind !== 'message');
    const visible = (await Promise.all(matches.map(({ selection }) => source.locate(selection)))).filter(({ lanes }) => lanes.length === 0);
    expect(visible).not.toEqual([]);
    for (const position of visible)
      expect(
        row.some((each, at) => each === position.row && from[at] <= Math.fround(position.fromNs) && to[at] >= Math.fround(position.toNs)),
      ).toBe(true);
  },
);

it('hides the rows without matches, except threads, and leaves no holes', async () => {
  const { rows } = await source.rows({ ...defaultRowOptions, filter: 'fetchPage', hideUnmatched: true });
  const labels = rows.map(({ label }) => label);
  expect(labels).toEqual(expect.arrayContaining(['reader 1', 'fetchPage']));
  expect(labels).not.toContain('addToIndex');
  expect(rows.slice(1).map(({ y }) => y)).toEqual(rows.slice(0, -1).map(({ y, height }) => y + height));
});

it('searches the nearest recorded line instead of one without a probe, and says so', async () => {
  const note = 'Nothing is recorded on this line. Showing line 35 instead.';
  expect(await source.search('crawler.ts:36', 9)).toEqual({ ...(await source.search('sample/crawler.ts:35', 9)), note });
  expect((await source.search('awler.ts:35', 9)).total).toBe(0);
});

it('highlights the lines of matching messages', async () => {
  const { rows } = await source.rows({ ...defaultRowOptions, filter: '503' });
  const tile = await source.tile({ fromNs: 0, toNs: trace.header.durationNs, firstRow: 0, endRow: rows.length, nsPerPixel: 1e6 });
  expect(tile.matchingMessages).toHaveLength(2);
});
