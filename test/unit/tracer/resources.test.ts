// The limits of the registry and of the budget for stacks.

import { expect, it } from 'vitest';
import { refusals } from '../../../src/tracer/base/refusals.ts';
import { Registry } from '../../../src/tracer/resources/registry.ts';
import { Share, StackBudget } from '../../../src/tracer/resources/stackBudget.ts';

function watchMany(count) {
  const registry = new Registry({ time: 0 });
  const subjects = Array.from({ length: count }, () => ({ reads: 0 }));
  for (const subject of subjects) registry.watch(registry.add(subject), subject, { part: 'test', update: (each) => ++each.reads > 0 });
  return { registry, subjects, withReads: (reads) => subjects.filter((subject) => subject.reads === reads).length };
}

it('lasting resources take turns until each has been read since the last callback', () => {
  const { registry, withReads } = watchMany(1000);
  expect([registry.readStates('turn', 1), withReads(1)]).toEqual([false, 1000]);
  expect([registry.readStates('turn', 2), withReads(2)]).toEqual([true, 400]);
  expect(Array.from({ length: 5 }, () => registry.readStates('turn', 3))).toEqual([true, true, true, true, false]);
  expect(withReads(3)).toBe(1000);
});

it('only a few used subjects are held, and only until their states are read', () => {
  const { registry, subjects } = watchMany(100);
  const countHeld = () => subjects.filter((subject) => registry.of(subject).held !== undefined).length;
  for (let turn = 0; turn < 2; turn++) {
    for (const subject of subjects) for (let use = 0; use < 3; use++) registry.holdUntilRead(registry.of(subject), subject);
    expect(countHeld()).toBe(20);
    registry.readStates('turn', turn);
    expect(countHeld()).toBe(0);
  }
});

it('a full registry counts what it refuses', () => {
  const before = refusals.objects;
  watchMany(12_005);
  expect(refusals.objects - before).toBe(5);
});

it('busy shares stay within the total, leave room for a rare one, and recover with time', () => {
  const budget = new StackBudget();
  const busy = Array.from({ length: 200 }, () => new Share());
  for (let round = 0; round < 1000; round++) for (const share of busy) if (budget.hasRoom(share, 0)) budget.use(share, 1);
  expect(busy.reduce((sum, { used }) => sum + used, 0)).toBeLessThan(12_000);
  expect([budget.hasRoom(busy[0], 0), budget.hasRoom(new Share('small'), 0), budget.hasRoom(busy[0], 1e9)]).toEqual([false, true, true]);
});
