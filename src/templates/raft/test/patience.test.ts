// How the example adapts its timeouts to a slow machine.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster } from '../example/cluster.ts';
import { adaptPatience } from '../example/patience.ts';

test('the timeouts follow a slow start, and double only while the clients get no answer', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  t.mock.method(console, 'error', () => {});
  const cluster = {
    patience: 1,
    async setPatience(patience: number) {
      this.patience = patience;
    },
  };
  const noteAnswer = adaptPatience(cluster as Cluster, 5000);
  assert.equal(cluster.patience, 2);
  noteAnswer();
  t.mock.timers.tick(6000);
  assert.equal(cluster.patience, 2);
  t.mock.timers.tick(6000);
  assert.equal(cluster.patience, 4);
});
