// Rows that stay sorted while others are inserted.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { SortedRows } from '../../../../../src/viewmodel/live/liveIndex/sortedRows.ts';

it('property: SortedRows keeps its rows in order and returns the first position that changed', () => {
  fc.assert(
    fc.property(fc.array(fc.array(fc.nat(20), { maxLength: 8 }), { maxLength: 12 }), (batches) => {
      const keys: number[] = [];
      const compare = (one: number, other: number): number => keys[one] - keys[other] || one - other;
      const rows = new SortedRows();
      const list = (): number[] => Array.from({ length: rows.length }, (_, at) => rows.at(at));
      for (const batch of batches) {
        const before = list();
        const first = rows.insert(
          batch.map((key) => keys.push(key) - 1),
          compare,
        );
        const now = list();
        expect(now).toEqual(keys.map((_, row) => row).sort(compare));
        const changed = now.findIndex((row, at) => row !== before[at]);
        expect(first).toBe(changed < 0 ? before.length : changed);
        for (const row of now) expect(rows.at(rows.firstNotBefore(row, compare))).toBe(row);
      }
    }),
  );
});
