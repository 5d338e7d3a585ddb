// When a worker without a last record has ended, by the samples of the launcher.

import { expect, it } from 'vitest';
import { threadEnds } from '../../../src/replay/processes/threadEnds.ts';

function endOfWorker(workerSeenNs) {
  const threadSeenUntil = (endNs) => ({ header: { pid: 7 }, replay: { ended: null, state: { nowNs: 1e8 }, node: {} }, endNs });
  const processes = [{ threads: [threadSeenUntil(5e9), threadSeenUntil(workerSeenNs)] }];
  const sampled = { of: (thread) => thread };
  return threadEnds({ processes, joins: { joins: [] }, sampled, lifetimes: [], ended: { atNs: 5.1e9 }, live: false, isCluster: false })[1];
}

it('a worker that only the last sample lacks has ended with its process', () => {
  expect(endOfWorker(4.9e9)).toBe(5.1e9);
});

it('a worker that disappeared long before its process has ended at its last sample', () => {
  expect(endOfWorker(2e9)).toBe(2e9);
});
