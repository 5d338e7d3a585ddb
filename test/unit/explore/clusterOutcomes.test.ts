// The outcomes that a search for faults lists.

import { expect, it } from 'vitest';
import { listOutcomes, outcomeOfCluster } from '../../../src/explore/cluster/outcomeOfCluster.ts';

const node = { id: 'main/1', name: 'peer (1st)' };
const seen = ['term 1', 'term 2'].map((text) => {
  const run = { failure: null, nodes: [node], outputs: new Map([[node, text]]) };
  return { ...outcomeOfCluster(run), run, runs: 2 };
});

it('they have the names of the diagram, and with an invariant those that end alike are one', () => {
  expect(listOutcomes(seen, () => 'peer 1', false).map(({ output }) => output)).toEqual([['peer 1 | term 1'], ['peer 1 | term 2']]);
  expect(listOutcomes(seen, () => 'peer 1', true)).toMatchObject([{ output: ['peer 1 | term 1'], runs: 4, otherOutputs: 1 }]);
});
