// Mapping ids to rows in a stream with gaps, compared with a full table.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { IdToRow } from '../../../src/replay/thread/idToRow.ts';

it('property: IdToRow returns the row of every id, for any gaps', async () => {
  await fc.assert(
    fc.property(fc.array(fc.record({ given: fc.nat(5), skipped: fc.nat(5) })), (steps) => {
      const numbering = new IdToRow();
      const rows: number[] = [0];
      let row = 0;
      for (const { given, skipped } of steps) {
        for (let i = 0; i < given; i++) {
          rows.push(++row);
          expect(numbering.allocate()).toBe(row);
        }
        for (let i = 0; i < skipped; i++) rows.push(0);
        numbering.skipTo(rows.length - 1);
        numbering.skipTo(rows.length - 2);
      }
      expect(rows.map((_, id) => numbering.rowOf(id))).toEqual(rows);
      expect(numbering.rowOf(-1)).toBe(-1);
    }),
  );
});

it('property: IdToRow returns the new rows of the kept ids after other rows were removed, for any gaps', async () => {
  const step = fc.record({ given: fc.nat(5), skipped: fc.nat(3), kept: fc.array(fc.boolean(), { minLength: 1 }), removes: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(step), (steps) => {
      const removed = -7;
      const numbering = new IdToRow();
      let expected = [0];
      let length = 1;
      for (const { given, skipped, kept, removes } of steps) {
        for (let i = 0; i < given; i++) {
          expected.push(length);
          expect(numbering.allocate()).toBe(length++);
        }
        for (let i = 0; i < skipped; i++) expected.push(0);
        numbering.skipTo(expected.length - 1);
        if (!removes) continue;
        const rows = Array.from({ length }, (_, row) => row).filter((row) => row === 0 || kept[row % kept.length]);
        numbering.keepRows(Uint32Array.from(rows), removed);
        expected = expected.map((row) => (row < 0 ? row : rows.includes(row) ? rows.indexOf(row) : removed));
        ({ length } = rows);
      }
      expect(expected.map((_, id) => numbering.rowOf(id))).toEqual(expected);
    }),
  );
});

it('IdToRow needs no memory for each of many gaps in a row', () => {
  const numbering = new IdToRow();
  const before = process.memoryUsage().heapUsed;
  for (let id = 1; id <= 3e6; id++) numbering.skipTo(id, true);
  expect(process.memoryUsage().heapUsed - before).toBeLessThan(80e6);
  expect([numbering.allocate(), numbering.rowOf(3e6), numbering.rowOf(3e6 + 1)]).toEqual([1, 0, 1]);
});
