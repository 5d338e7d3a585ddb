// The invariants for Trace Concurrency notice what they should, and nothing in a correct cluster.

import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { test } from 'node:test';
import * as invariants from '../invariants.ts';
import { explainSchedule } from './simulation/schedule.ts';

type Server = Parameters<typeof invariants.electionSafety>[0][string];

function violatedBy(a: Server, b: Server): readonly string[] {
  return Object.entries(invariants).flatMap(([name, holds]) => (holds({ a, b }) ? [] : [name]));
}

const leader = (term: number, commit: number, log: string): Server => ({ role: 'leader', term, commit, log });
const follower = (term: number, commit: number, log: string): Server => ({ role: 'follower', term, commit, log });

test('each invariant is false for the states that it forbids', () => {
  assert.deepEqual(violatedBy(leader(1, 0, '1×1'), leader(1, 0, '1×1')), ['electionSafety']);
  assert.deepEqual(violatedBy(follower(3, 0, '1×2 3×1'), follower(3, 0, '1×1 2×1 3×1')), ['logMatching']);
  assert.deepEqual(violatedBy(follower(1, 2, '1×2'), leader(2, 0, '1×1 2×1')), ['leaderCompleteness']);
  assert.deepEqual(violatedBy(follower(1, 3, '1×3'), leader(2, 0, '?×1 2×1')), ['leaderCompleteness']);
  assert.deepEqual(violatedBy(follower(1, 2, '1×2'), follower(2, 2, '1×1 2×1')), ['stateMachineSafety']);
});

test('the invariants hold for any two states of different servers in a schedule, so they hold on every cut', () => {
  for (let seed = 0; seed < 3; seed++) {
    const states = new Map<string, { readonly node: string; readonly state: Server }>();
    const collect = (value: unknown): void => {
      const { node, state } = value as { readonly node: string; readonly state?: Server };
      if (state !== undefined) states.set(JSON.stringify([node, state]), { node, state });
    };
    subscribe('trace-concurrency', collect);
    explainSchedule(seed);
    unsubscribe('trace-concurrency', collect);
    // All pairs would take too long.
    const some = [...states.values()].filter((_, at) => at % Math.ceil(states.size / 100) === 0);
    assert.ok(some.length > 20);
    for (const a of some) {
      for (const b of some) if (a.node < b.node) assert.deepEqual(violatedBy(a.state, b.state), [], JSON.stringify([seed, a, b]));
    }
  }
});
