// The edges of the wait-for graph.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Edges } from '../../../src/analysis/waitGraph/edges.ts';

it('property: edges keep the last list of each node, and reverse it in ascending order', async () => {
  const nodes = [0, 1, 2, 3, 4];
  const node = fc.constantFrom(...nodes);
  await fc.assert(
    fc.property(fc.array(fc.tuple(node, fc.array(node, { maxLength: 3 }))), (changes) => {
      const edges = new Edges(nodes.length);
      for (const [from, targets] of changes) edges.set(from, targets);
      const lists = nodes.map((from) => new Map(changes).get(from) ?? []);
      expect(nodes.map((from) => edges.of(from))).toEqual(lists);
      const sourcesOf = (to: number) => nodes.flatMap((from) => lists[from]!.filter((target) => target === to).map(() => from));
      expect(nodes.map((to) => edges.reversed().of(to))).toEqual(nodes.map(sourcesOf));
    }),
  );
});
