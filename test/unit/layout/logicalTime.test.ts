// Laws of the axis of logical time, and the folding of repetitions.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { foldTime } from '../../../src/layout/folds.ts';
import { findRepetitions } from '../../../src/layout/steps/findRepetitions.ts';
import { createLogicalAxis } from '../../../src/layout/steps/logicalAxis.ts';
import { foldedNsPerX } from '../../../src/layout/steps/stepPicture.ts';

const need = fc
  .record({ fromNs: fc.nat(1e9), ns: fc.integer({ min: 1, max: 1e9 }), width: fc.nat(300) })
  .map(({ fromNs, ns, width }) => ({ fromNs, toNs: fromNs + ns, width }));

it('each interval gets its width, two overlap exactly if they did in real time, and the folds give the same positions', async () => {
  await fc.assert(
    fc.property(fc.array(need), (needs) => {
      const { xOf, folds } = createLogicalAxis(needs);
      for (const { fromNs, toNs, width } of needs) {
        expect(xOf(toNs) - xOf(fromNs)).toBeGreaterThanOrEqual(width);
        expect(needs.map((other) => xOf(other.fromNs) < xOf(toNs))).toEqual(needs.map((other) => other.fromNs < toNs));
        expect((foldTime(folds, toNs) - foldTime(folds, 0)) / foldedNsPerX).toBeCloseTo(xOf(toNs));
      }
    }),
  );
});

it.each([
  [`a${'bc'.repeat(20)}d`, 'abcbc…bcd'],
  ['bc'.repeat(5), 'bcbcbcbcbc'],
  [`${'b'.repeat(20)}B${'b'.repeat(20)}`, 'bb…bBb…b'],
])('the steps %s, of which capitals are marked, are shown as %s', (letters, shown) => {
  const steps = [...letters].map((letter) => ({ signature: letter.toLowerCase(), effects: [], isMarked: letter < 'a' }));
  const folded = findRepetitions(steps).reduceRight((text, { first, end }) => `${text.slice(0, first)}…${text.slice(end)}`, letters);
  expect(folded).toBe(shown);
});

it.each([
  ['other words', (round) => `tick ${round}`, 'disk full'],
  ['another number', () => 'status 200', 'status 500'],
  ['a number that does not count on', (round) => `total ${5 * round}`, 'total 145'],
])('a fold leaves out the round that has %s', (_title, usual, unusual) => {
  const steps = Array.from({ length: 60 }, (_, round) => ({
    signature: '',
    isMarked: false,
    effects: [round === 30 ? unusual : usual(round)],
  }));
  expect(findRepetitions(steps)).toEqual([
    { first: 2, end: 29 },
    { first: 33, end: 59 },
  ]);
});
